-- PostgreSQL database dump
\restrict IEAKNRsivelfcGhaafFu0oVRBpGaSe8rk9Ybg1fF020eu0X1q1OPxaNQrVW5Sjj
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
DROP POLICY own ON public.bill;
ALTER TABLE ONLY public.bill DROP CONSTRAINT bill_customer_fkey;
ALTER TABLE ONLY audit.bill DROP CONSTRAINT bill_bill_fkey;
DROP RULE keep ON public.visit;
DROP INDEX public.sample_t;
DROP INDEX public.reading_kwh_id_idx;
ALTER TABLE ONLY public.sample DROP CONSTRAINT sample_pkey;
ALTER TABLE ONLY public.sample DROP CONSTRAINT sample_during_excl;
ALTER TABLE ONLY public.reading_old DROP CONSTRAINT reading_old_pkey;
ALTER TABLE ONLY public.reading_2026_a DROP CONSTRAINT reading_2026_a_pkey;
ALTER TABLE ONLY public.reading_2026 DROP CONSTRAINT reading_2026_pkey;
ALTER TABLE ONLY public.reading DROP CONSTRAINT reading_pkey;
ALTER TABLE ONLY public.letter DROP CONSTRAINT letter_pkey;
ALTER TABLE ONLY public.customer DROP CONSTRAINT customer_pkey;
ALTER TABLE ONLY public.customer DROP CONSTRAINT customer_nick_key;
ALTER TABLE ONLY public.customer DROP CONSTRAINT customer_email_key;
ALTER TABLE ONLY public.credit DROP CONSTRAINT credit_pkey;
ALTER TABLE ONLY public.bill DROP CONSTRAINT bill_pkey;
ALTER TABLE ONLY audit.bill DROP CONSTRAINT bill_pkey;
SELECT pg_catalog.lo_unlink('50002');
SELECT pg_catalog.lo_unlink('50001');
ALTER TABLE public.reading ALTER COLUMN id DROP DEFAULT;
ALTER TABLE public.customer ALTER COLUMN id DROP DEFAULT;
ALTER TABLE public.bill ALTER COLUMN number DROP DEFAULT;
DROP TABLE public.visit_2026;
DROP TABLE public.visit;
DROP TABLE public.sample;
DROP TABLE public.reading_old;
DROP TABLE public.reading_2026_a;
DROP TABLE public.reading_2026;
DROP SEQUENCE public.reading_id_seq;
DROP TABLE public.reading;
DROP VIEW public.open_bill;
DROP TABLE public.letter;
DROP SEQUENCE public.customer_id_seq;
DROP TABLE public.customer;
DROP SEQUENCE public.bill_number_seq;
DROP TABLE public.bill;
DROP SEQUENCE public."Order Seq";
DROP TABLE audit.bill;
DROP FUNCTION public.one();
DROP TABLE public.credit;
DROP SEQUENCE public.document_seq;
DROP TYPE public.pair;
DROP TYPE public.mood;
DROP DOMAIN public.few;
DROP DOMAIN public.quantity;
DROP EXTENSION citext;
DROP COLLATION public.any_case;
DROP SCHEMA audit;
CREATE SCHEMA audit;
ALTER SCHEMA audit OWNER TO postgres;
CREATE COLLATION public.any_case (provider = icu, deterministic = false, locale = 'und-u-ks-level2');
ALTER COLLATION public.any_case OWNER TO postgres;
CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA public;
COMMENT ON EXTENSION citext IS 'data type for case-insensitive character strings';
CREATE DOMAIN public.quantity AS integer NOT NULL DEFAULT 1
	CONSTRAINT quantity_check CHECK ((VALUE >= 0));
ALTER DOMAIN public.quantity OWNER TO postgres;
CREATE DOMAIN public.few AS public.quantity DEFAULT 1
	CONSTRAINT few_check CHECK (((VALUE)::integer < 1000));
ALTER DOMAIN public.few OWNER TO postgres;
CREATE TYPE public.mood AS ENUM (
    'sad',
    'it''s; fine'
);
ALTER TYPE public.mood OWNER TO postgres;
CREATE TYPE public.pair AS (
	a integer,
	b text
);
ALTER TYPE public.pair OWNER TO postgres;
CREATE SEQUENCE public.document_seq
    START WITH 100
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE public.document_seq OWNER TO postgres;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.credit (
    id bigint DEFAULT nextval('public.document_seq'::regclass) NOT NULL,
    note text
);
ALTER TABLE public.credit OWNER TO postgres;
CREATE FUNCTION public.one() RETURNS integer
    LANGUAGE sql
    BEGIN ATOMIC
 DELETE FROM public.credit;
 DELETE FROM public.credit;
 SELECT
         CASE
             WHEN true THEN 1
             ELSE NULL::integer
         END AS "case";
END;
ALTER FUNCTION public.one() OWNER TO postgres;
CREATE TABLE audit.bill (
    id bigint NOT NULL,
    bill integer
);
ALTER TABLE audit.bill OWNER TO postgres;
ALTER TABLE audit.bill ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME audit.bill_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE SEQUENCE public."Order Seq"
    START WITH 1
    INCREMENT BY 50
    NO MINVALUE
    MAXVALUE 9999
    CACHE 1
    CYCLE;
ALTER TABLE public."Order Seq" OWNER TO postgres;
CREATE TABLE public.bill (
    id integer DEFAULT nextval('public.document_seq'::regclass) NOT NULL,
    customer integer,
    number integer NOT NULL,
    pieces public.few,
    total numeric(10,2) DEFAULT '-1'::integer,
    share numeric(10,2) GENERATED ALWAYS AS ((total / (4)::numeric)) STORED,
    issued date,
    due date DEFAULT (CURRENT_DATE + 7),
    CONSTRAINT bill_issued_check CHECK ((issued > '2000-01-01'::date)),
    CONSTRAINT bill_total_check CHECK ((total <> ('-5'::integer)::numeric))
);
ALTER TABLE public.bill OWNER TO postgres;
COMMENT ON TABLE public.bill IS 'what customers owe';
CREATE SEQUENCE public.bill_number_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE public.bill_number_seq OWNER TO postgres;
ALTER SEQUENCE public.bill_number_seq OWNED BY public.bill.number;
CREATE TABLE public.customer (
    id integer NOT NULL,
    email public.citext,
    nick text COLLATE public.any_case,
    country character(3) DEFAULT 'de'::bpchar,
    state character varying(9) DEFAULT 'new'::character varying,
    zip text,
    mood public.mood,
    since timestamp with time zone DEFAULT now(),
    active boolean DEFAULT true,
    CONSTRAINT customer_state_check CHECK (((state)::text = ANY ((ARRAY['new'::character varying, 'a]b'::character varying])::text[]))),
    CONSTRAINT customer_state_check1 CHECK (((state)::text <> ALL ((ARRAY['x'::character varying, 'y'::character varying])::text[]))),
    CONSTRAINT customer_zip_check CHECK ((zip ~ '^[0-9]+$'::text))
);
ALTER TABLE public.customer OWNER TO postgres;
CREATE SEQUENCE public.customer_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE public.customer_id_seq OWNER TO postgres;
ALTER SEQUENCE public.customer_id_seq OWNED BY public.customer.id;
CREATE TABLE public.letter (
    id integer NOT NULL,
    body oid,
    summary text
);
ALTER TABLE public.letter OWNER TO postgres;
CREATE VIEW public.open_bill AS
 SELECT bill.id,
    bill.customer,
    bill.number,
    bill.pieces,
    bill.total,
    bill.share,
    bill.issued,
    bill.due
   FROM public.bill;
ALTER TABLE public.open_bill OWNER TO postgres;
CREATE TABLE public.reading (
    id bigint NOT NULL,
    taken date NOT NULL,
    kwh integer
)
PARTITION BY RANGE (taken);
ALTER TABLE public.reading OWNER TO postgres;
CREATE SEQUENCE public.reading_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE public.reading_id_seq OWNER TO postgres;
ALTER SEQUENCE public.reading_id_seq OWNED BY public.reading.id;
CREATE TABLE public.reading_2026 (
    id bigint DEFAULT nextval('public.reading_id_seq'::regclass) NOT NULL,
    taken date NOT NULL,
    kwh integer
)
PARTITION BY HASH (id);
ALTER TABLE public.reading_2026 OWNER TO postgres;
CREATE TABLE public.reading_2026_a (
    id bigint DEFAULT nextval('public.reading_id_seq'::regclass) NOT NULL,
    taken date NOT NULL,
    kwh integer
);
ALTER TABLE public.reading_2026_a OWNER TO postgres;
CREATE TABLE public.reading_old (
    kwh integer,
    taken date NOT NULL,
    id bigint DEFAULT NULL NOT NULL,
    CONSTRAINT reading_old_id_check CHECK ((id < 50))
);
ALTER TABLE public.reading_old OWNER TO postgres;
CREATE TABLE public.sample (
    id integer NOT NULL,
    t text,
    b bytea,
    f double precision,
    u uuid,
    j jsonb,
    m money,
    i interval,
    a integer[],
    p public.pair,
    bits bit(3),
    at timestamp without time zone,
    clock time without time zone,
    zoned time with time zone,
    during int4range
);
ALTER TABLE public.sample OWNER TO postgres;
CREATE TABLE public.visit (
    day date,
    guests integer
);
ALTER TABLE public.visit OWNER TO postgres;
CREATE TABLE public.visit_2026 (
    CONSTRAINT visit_2026_day_check CHECK ((day >= '2026-01-01'::date))
)
INHERITS (public.visit);
ALTER TABLE public.visit_2026 OWNER TO postgres;
ALTER TABLE ONLY public.reading ATTACH PARTITION public.reading_2026 FOR VALUES FROM ('2026-01-01') TO ('2027-01-01');
ALTER TABLE ONLY public.reading_2026 ATTACH PARTITION public.reading_2026_a FOR VALUES WITH (modulus 1, remainder 0);
ALTER TABLE ONLY public.reading ATTACH PARTITION public.reading_old DEFAULT;
ALTER TABLE ONLY public.bill ALTER COLUMN number SET DEFAULT nextval('public.bill_number_seq'::regclass);
ALTER TABLE ONLY public.customer ALTER COLUMN id SET DEFAULT nextval('public.customer_id_seq'::regclass);
ALTER TABLE ONLY public.reading ALTER COLUMN id SET DEFAULT nextval('public.reading_id_seq'::regclass);
SELECT pg_catalog.lo_create('50001');
ALTER LARGE OBJECT 50001 OWNER TO postgres;
SELECT pg_catalog.lo_create('50002');
ALTER LARGE OBJECT 50002 OWNER TO postgres;
INSERT INTO audit.bill OVERRIDING SYSTEM VALUE VALUES (1, 100);
INSERT INTO public.bill VALUES (100, 1, 1, 9, 10.00, DEFAULT, '2026-03-01', NULL);
INSERT INTO public.bill VALUES (101, 1, 2, 100, 0.30, DEFAULT, '2026-03-02', NULL);
INSERT INTO public.credit VALUES (102, 'first');
INSERT INTO public.customer VALUES (1, 'Ann@example.org', 'Ann', 'de ', 'new', NULL, 'it''s; fine', '2026-07-01 01:30:00.12+02', true);
INSERT INTO public.letter VALUES (1, 50001, NULL);
INSERT INTO public.letter VALUES (2, 50002, NULL);
INSERT INTO public.reading_2026_a VALUES (2, '2026-06-01', 20);
INSERT INTO public.reading_old VALUES (10, '2025-06-01', 1);
INSERT INTO public.sample VALUES (1, 'a	b
c\N \. it''s; Zoë', '\x00ff', 'Infinity', '7c9e6679-7425-40de-944b-e07fc1f90ae7', '12', '-$1,234.50', '2 days', '{1,2}', '(1,x)', B'010', '2026-03-01 10:00:00.1234', '10:00:00.5', '10:00:00+02', '[1,3)');
INSERT INTO public.sample VALUES (2, '', NULL, 0.1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.visit VALUES ('2025-01-01', 1);
INSERT INTO public.visit_2026 VALUES ('2026-01-01', 2);
SELECT pg_catalog.setval('audit.bill_id_seq', 1, true);
SELECT pg_catalog.setval('public."Order Seq"', 1, false);
SELECT pg_catalog.setval('public.bill_number_seq', 2, true);
SELECT pg_catalog.setval('public.customer_id_seq', 1, true);
SELECT pg_catalog.setval('public.document_seq', 102, true);
SELECT pg_catalog.setval('public.reading_id_seq', 2, true);
BEGIN;
SELECT pg_catalog.lo_open('50001', 131072);
SELECT pg_catalog.lowrite(0, '\x48656c6c6f');
SELECT pg_catalog.lo_close(0);
SELECT pg_catalog.lo_open('50002', 131072);
SELECT pg_catalog.lo_close(0);
COMMIT;
ALTER TABLE ONLY audit.bill
    ADD CONSTRAINT bill_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.bill
    ADD CONSTRAINT bill_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.credit
    ADD CONSTRAINT credit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.customer
    ADD CONSTRAINT customer_email_key UNIQUE (email);
ALTER TABLE ONLY public.customer
    ADD CONSTRAINT customer_nick_key UNIQUE (nick);
ALTER TABLE ONLY public.customer
    ADD CONSTRAINT customer_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.letter
    ADD CONSTRAINT letter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.reading
    ADD CONSTRAINT reading_pkey PRIMARY KEY (id, taken);
ALTER TABLE ONLY public.reading_2026
    ADD CONSTRAINT reading_2026_pkey PRIMARY KEY (id, taken);
ALTER TABLE ONLY public.reading_2026_a
    ADD CONSTRAINT reading_2026_a_pkey PRIMARY KEY (id, taken);
ALTER TABLE ONLY public.reading_old
    ADD CONSTRAINT reading_old_pkey PRIMARY KEY (id, taken);
ALTER TABLE ONLY public.sample
    ADD CONSTRAINT sample_during_excl EXCLUDE USING gist (during WITH &&);
ALTER TABLE ONLY public.sample
    ADD CONSTRAINT sample_pkey PRIMARY KEY (id);
CREATE INDEX reading_kwh_id_idx ON ONLY public.reading USING btree (kwh) INCLUDE (id);
CREATE INDEX reading_2026_kwh_id_idx ON ONLY public.reading_2026 USING btree (kwh) INCLUDE (id);
CREATE INDEX reading_2026_a_kwh_id_idx ON public.reading_2026_a USING btree (kwh) INCLUDE (id);
CREATE INDEX reading_old_kwh_id_idx ON public.reading_old USING btree (kwh) INCLUDE (id);
CREATE UNIQUE INDEX sample_t ON public.sample USING btree (lower(t) text_pattern_ops DESC NULLS LAST) WHERE (id > 0);
ALTER INDEX public.reading_2026_kwh_id_idx ATTACH PARTITION public.reading_2026_a_kwh_id_idx;
ALTER INDEX public.reading_2026_pkey ATTACH PARTITION public.reading_2026_a_pkey;
ALTER INDEX public.reading_kwh_id_idx ATTACH PARTITION public.reading_2026_kwh_id_idx;
ALTER INDEX public.reading_pkey ATTACH PARTITION public.reading_2026_pkey;
ALTER INDEX public.reading_kwh_id_idx ATTACH PARTITION public.reading_old_kwh_id_idx;
ALTER INDEX public.reading_pkey ATTACH PARTITION public.reading_old_pkey;
CREATE RULE keep AS
    ON UPDATE TO public.visit DO INSTEAD ( DELETE FROM public.credit;
 DELETE FROM public.credit;
);
ALTER TABLE ONLY audit.bill
    ADD CONSTRAINT bill_bill_fkey FOREIGN KEY (bill) REFERENCES public.bill(id);
ALTER TABLE ONLY public.bill
    ADD CONSTRAINT bill_customer_fkey FOREIGN KEY (customer) REFERENCES public.customer(id) ON DELETE CASCADE;
ALTER TABLE public.bill ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON public.bill USING (true);
GRANT SELECT ON TABLE public.bill TO PUBLIC;
-- PostgreSQL database dump complete
\unrestrict IEAKNRsivelfcGhaafFu0oVRBpGaSe8rk9Ybg1fF020eu0X1q1OPxaNQrVW5Sjj
