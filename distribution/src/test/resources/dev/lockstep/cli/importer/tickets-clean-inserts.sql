--
-- PostgreSQL database dump
--

\restrict 8sad7eELP4RZe8xNH9zkuLvB4tHclug9BbTDzGvSf0crYa8wstssOY5e0rqEeZF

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

ALTER TABLE IF EXISTS ONLY public.remark DROP CONSTRAINT IF EXISTS note_mail_fkey;
DROP INDEX IF EXISTS public.ticket_kind;
ALTER TABLE IF EXISTS ONLY public.ticket DROP CONSTRAINT IF EXISTS ticket_pkey;
ALTER TABLE IF EXISTS ONLY public.ticket DROP CONSTRAINT IF EXISTS ticket_mail_key;
ALTER TABLE IF EXISTS ONLY public.remark DROP CONSTRAINT IF EXISTS note_pkey;
ALTER TABLE IF EXISTS public.ticket ALTER COLUMN number DROP DEFAULT;
ALTER TABLE IF EXISTS public.ticket ALTER COLUMN id DROP DEFAULT;
ALTER TABLE IF EXISTS public.remark ALTER COLUMN id DROP DEFAULT;
DROP VIEW IF EXISTS public.urgent;
DROP SEQUENCE IF EXISTS public.ticket_number_seq;
DROP SEQUENCE IF EXISTS public.ticket_id_seq;
DROP VIEW IF EXISTS public.tagged;
DROP TABLE IF EXISTS public.ticket;
DROP SEQUENCE IF EXISTS public.note_id_seq;
DROP TABLE IF EXISTS public.remark;
DROP DOMAIN IF EXISTS public.zip;
DROP TYPE IF EXISTS public.priority;
DROP DOMAIN IF EXISTS public.amount;
DROP EXTENSION IF EXISTS citext;
--
-- Name: citext; Type: EXTENSION; Schema: -; Owner: -
--

CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA public;


--
-- Name: EXTENSION citext; Type: COMMENT; Schema: -; Owner: -
--

COMMENT ON EXTENSION citext IS 'data type for case-insensitive character strings';


--
-- Name: amount; Type: DOMAIN; Schema: public; Owner: -
--

CREATE DOMAIN public.amount AS numeric(10,2) NOT NULL DEFAULT 1
	CONSTRAINT amount_check CHECK ((VALUE >= (0)::numeric));


--
-- Name: priority; Type: TYPE; Schema: public; Owner: -
--

CREATE TYPE public.priority AS ENUM (
    'low',
    'high',
    'it''s from hell'
);


--
-- Name: zip; Type: DOMAIN; Schema: public; Owner: -
--

CREATE DOMAIN public.zip AS text
	CONSTRAINT zip_check CHECK ((VALUE ~ '^[0-9]{5}$'::text));


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: remark; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.remark (
    id bigint NOT NULL,
    mail public.citext
);


--
-- Name: note_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.note_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: note_id_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.note_id_seq OWNED BY public.remark.id;


--
-- Name: ticket; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ticket (
    id integer NOT NULL,
    number integer NOT NULL,
    level public.priority DEFAULT 'low'::public.priority NOT NULL,
    former public.priority[],
    mail public.citext,
    doc jsonb DEFAULT '{}'::jsonb,
    raw json,
    photo bytea,
    tags text[] DEFAULT ARRAY[]::text[] NOT NULL,
    scores integer[] DEFAULT '{1}'::integer[],
    price public.amount,
    place public.zip,
    kind text GENERATED ALWAYS AS ((doc ->> 'kind'::text)) STORED,
    CONSTRAINT ticket_doc_check CHECK ((jsonb_typeof(doc) <> 'array'::text)),
    CONSTRAINT ticket_level_check CHECK ((level < 'it''s from hell'::public.priority)),
    CONSTRAINT ticket_mail_check CHECK ((mail OPERATOR(public.<>) 'Nobody'::public.citext))
);


--
-- Name: tagged; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.tagged AS
 SELECT ticket.id,
    ticket.tags[1] AS tag,
    ticket.mail
   FROM public.ticket
  WHERE ((ticket.doc @> '{"kind": "bug"}'::jsonb) AND ('a b'::text = ANY (ticket.tags)) AND (ticket.mail OPERATOR(public.=) 'ANN@example.org'::public.citext) AND (ticket.level = ANY (ARRAY['low'::public.priority, 'high'::public.priority])));


--
-- Name: ticket_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.ticket_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: ticket_id_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.ticket_id_seq OWNED BY public.ticket.id;


--
-- Name: ticket_number_seq; Type: SEQUENCE; Schema: public; Owner: -
--

CREATE SEQUENCE public.ticket_number_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: ticket_number_seq; Type: SEQUENCE OWNED BY; Schema: public; Owner: -
--

ALTER SEQUENCE public.ticket_number_seq OWNED BY public.ticket.number;


--
-- Name: urgent; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.urgent AS
 SELECT ticket.id,
    ticket.level
   FROM public.ticket
  WHERE (ticket.level > 'low'::public.priority);


--
-- Name: remark id; Type: DEFAULT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.remark ALTER COLUMN id SET DEFAULT nextval('public.note_id_seq'::regclass);


--
-- Name: ticket id; Type: DEFAULT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ticket ALTER COLUMN id SET DEFAULT nextval('public.ticket_id_seq'::regclass);


--
-- Name: ticket number; Type: DEFAULT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ticket ALTER COLUMN number SET DEFAULT nextval('public.ticket_number_seq'::regclass);


--
-- Data for Name: remark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.remark VALUES (1, 'ANN@EXAMPLE.ORG');


--
-- Data for Name: ticket; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ticket VALUES (1, 1, 'high', '{low,"it''s from hell"}', 'Ann@example.org', '{"n": 1.50, "kind": "bug"}', '{"a" :1}', '\x00ff5c', '{"a b","c\"d",NULL}', '{1,2}', 9.50, '01234', DEFAULT);
INSERT INTO public.ticket VALUES (2, 2, 'low', NULL, '007', '1.50', '1e3', '\x', '{}', NULL, 0.00, NULL, DEFAULT);


--
-- Name: note_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.note_id_seq', 1, true);


--
-- Name: ticket_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.ticket_id_seq', 2, true);


--
-- Name: ticket_number_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.ticket_number_seq', 2, true);


--
-- Name: remark note_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.remark
    ADD CONSTRAINT note_pkey PRIMARY KEY (id);


--
-- Name: ticket ticket_mail_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ticket
    ADD CONSTRAINT ticket_mail_key UNIQUE (mail);


--
-- Name: ticket ticket_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ticket
    ADD CONSTRAINT ticket_pkey PRIMARY KEY (id);


--
-- Name: ticket_kind; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX ticket_kind ON public.ticket USING btree (((doc ->> 'kind'::text))) WHERE (level > 'low'::public.priority);


--
-- Name: remark note_mail_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.remark
    ADD CONSTRAINT note_mail_fkey FOREIGN KEY (mail) REFERENCES public.ticket(mail);


--
-- PostgreSQL database dump complete
--

\unrestrict 8sad7eELP4RZe8xNH9zkuLvB4tHclug9BbTDzGvSf0crYa8wstssOY5e0rqEeZF

