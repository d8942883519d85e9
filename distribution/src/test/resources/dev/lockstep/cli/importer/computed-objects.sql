--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: sales(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.sales() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT count(*) FROM public.sale$$;


--
-- Name: trimmed(text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.trimmed(t text) RETURNS text
    LANGUAGE sql IMMUTABLE
    RETURN btrim(t);


--
-- Name: tidy(text); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.tidy(t text) RETURNS text
    LANGUAGE sql IMMUTABLE
    RETURN lower(public.trimmed(t));


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: sale; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sale (
    item text,
    net numeric(6,2)
);


--
-- Name: total; Type: MATERIALIZED VIEW; Schema: public; Owner: -
--

CREATE MATERIALIZED VIEW public.total AS
 SELECT sale.item,
    sum(sale.net) AS net
   FROM public.sale
  GROUP BY sale.item
  WITH NO DATA;


--
-- Name: MATERIALIZED VIEW total; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON MATERIALIZED VIEW public.total IS 'per item';


--
-- Name: good; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.good AS
 SELECT total.item
   FROM public.total
  WHERE (total.net > 3.6);


--
-- Name: best; Type: MATERIALIZED VIEW; Schema: public; Owner: -
--

CREATE MATERIALIZED VIEW public.best AS
 SELECT good.item
   FROM public.good
  WITH NO DATA;


--
-- Name: customer; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.customer (
    id integer NOT NULL,
    name text,
    seen bigint DEFAULT public.sales(),
    code text GENERATED ALWAYS AS (public.tidy(name)) STORED,
    CONSTRAINT customer_name_check CHECK ((public.tidy(name) <> ''::text))
);


--
-- Name: customer_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.customer_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: customer_id_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.customer_id_seq OWNED BY public.customer.id;


--
-- Name: later; Type: MATERIALIZED VIEW; Schema: public; Owner: -
--

CREATE MATERIALIZED VIEW public.later AS
 SELECT sale.item
   FROM public.sale
  WITH NO DATA;


--
-- Name: customer id; Type: DEFAULT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.customer ALTER COLUMN id SET DEFAULT nextval('public.customer_id_seq'::regclass);


--
-- Data for Name: customer; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.customer (id, name, seen) FROM stdin;
1	 Ada	3
\.


--
-- Data for Name: sale; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sale (item, net) FROM stdin;
pen	1.50
pen	2.00
ink	4.00
\.


--
-- Name: customer_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.customer_id_seq', 1, true);


--
-- Name: customer customer_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.customer
    ADD CONSTRAINT customer_pkey PRIMARY KEY (id);


--
-- Name: customer_name; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX customer_name ON public.customer USING btree (public.tidy(name));


--
-- Name: total_item; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX total_item ON public.total USING btree (item);


--
-- Name: total; Type: MATERIALIZED VIEW DATA; Schema: public; Owner: -
--

REFRESH MATERIALIZED VIEW public.total;


--
-- Name: best; Type: MATERIALIZED VIEW DATA; Schema: public; Owner: -
--

REFRESH MATERIALIZED VIEW public.best;


--
-- PostgreSQL database dump complete
--


