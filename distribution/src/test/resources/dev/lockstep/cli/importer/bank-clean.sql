-- PostgreSQL database dump

\restrict CEu65K28IBgcLe5yPJ5IKHyq8NHinOeKM1u1t22wL2Z2W32LAFmhRR2FfGq1IdC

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

ALTER TABLE IF EXISTS ONLY public.account DROP CONSTRAINT IF EXISTS account_team_fkey;
DROP TRIGGER IF EXISTS idle ON public.account;
DROP TRIGGER IF EXISTS counted ON public.account;
DROP TRIGGER IF EXISTS booked ON public.account;
ALTER TABLE IF EXISTS ONLY public.team DROP CONSTRAINT IF EXISTS team_pkey;
ALTER TABLE IF EXISTS ONLY public.account DROP CONSTRAINT IF EXISTS account_pkey;
ALTER TABLE IF EXISTS public.account ALTER COLUMN id DROP DEFAULT;
DROP TABLE IF EXISTS public.team;
DROP VIEW IF EXISTS public.named;
DROP TABLE IF EXISTS public.journal;
DROP SEQUENCE IF EXISTS public.account_id_seq;
DROP TABLE IF EXISTS audit.journal;
DROP PROCEDURE IF EXISTS public.pay(IN who integer, IN amount numeric, OUT rest numeric);
DROP FUNCTION IF EXISTS public.name_of(who integer);
DROP TABLE IF EXISTS public.account;
DROP FUNCTION IF EXISTS public.kind(integer);
DROP PROCEDURE IF EXISTS public.forget();
DROP FUNCTION IF EXISTS public.fee(t public.tier, amount numeric);
DROP PROCEDURE IF EXISTS public.dynamic();
DROP FUNCTION IF EXISTS public.count_edit();
DROP FUNCTION IF EXISTS public.book();
DROP FUNCTION IF EXISTS public.ask();
DROP FUNCTION IF EXISTS public.kind(text);
DROP TYPE IF EXISTS public.tier;
DROP SCHEMA IF EXISTS audit;

CREATE SCHEMA audit;

CREATE TYPE public.tier AS ENUM (
    'basic',
    'gold'
);

CREATE FUNCTION public.kind(text) RETURNS integer
    LANGUAGE sql
    RETURN 2;

CREATE FUNCTION public.ask() RETURNS integer
    LANGUAGE sql
    RETURN public.kind('a'::text);

CREATE FUNCTION public.book() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN INSERT INTO public.journal VALUES (NEW.id, NEW.balance); RETURN NULL; END $$;

CREATE FUNCTION public.count_edit() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.edits := NEW.edits + 1; -- it's one more
  RETURN NEW;
END $$;

CREATE PROCEDURE public.dynamic()
    LANGUAGE plpgsql
    AS $$ BEGIN EXECUTE 'SELECT 1'; END $$;

CREATE FUNCTION public.fee(t public.tier, amount numeric DEFAULT 10) RETURNS numeric
    LANGUAGE sql IMMUTABLE
    RETURN CASE WHEN (t = 'gold'::public.tier) THEN (0)::numeric ELSE (amount * (2)::numeric) END;

CREATE PROCEDURE public.forget()
    LANGUAGE sql
    AS $$DELETE FROM audit.journal$$;

CREATE FUNCTION public.kind(integer) RETURNS integer
    LANGUAGE sql
    RETURN 1;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE public.account (
    id integer NOT NULL,
    name character varying(20),
    balance numeric(10,2),
    edits integer DEFAULT 0,
    team integer
);

CREATE FUNCTION public.name_of(who integer) RETURNS text
    LANGUAGE sql STABLE
    BEGIN ATOMIC
 SELECT account.name
    FROM public.account
   WHERE (account.id = name_of.who);
END;

CREATE PROCEDURE public.pay(IN who integer, IN amount numeric, OUT rest numeric)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public'
    AS $$
BEGIN UPDATE account SET balance = balance - amount WHERE id = who RETURNING balance INTO rest; END $$;

COMMENT ON PROCEDURE public.pay(IN who integer, IN amount numeric, OUT rest numeric) IS 'Takes money';

CREATE TABLE audit.journal (
    note text
);

CREATE SEQUENCE public.account_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;

ALTER SEQUENCE public.account_id_seq OWNED BY public.account.id;

CREATE TABLE public.journal (
    account integer,
    amount numeric(10,2)
);

CREATE VIEW public.named AS
 SELECT public.name_of(journal.account) AS name
   FROM public.journal;

CREATE TABLE public.team (
    id integer NOT NULL
);

ALTER TABLE ONLY public.account ALTER COLUMN id SET DEFAULT nextval('public.account_id_seq'::regclass);

COPY audit.journal (note) FROM stdin;
\.

COPY public.account (id, name, balance, edits, team) FROM stdin;
1	Ann	10.00	0	1
\.

COPY public.journal (account, amount) FROM stdin;
1	10.00
\.

COPY public.team (id) FROM stdin;
1
\.

SELECT pg_catalog.setval('public.account_id_seq', 1, true);

ALTER TABLE ONLY public.account
    ADD CONSTRAINT account_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.team
    ADD CONSTRAINT team_pkey PRIMARY KEY (id);

CREATE TRIGGER booked AFTER INSERT OR UPDATE OF balance ON public.account FOR EACH ROW WHEN (((new.name)::text <> ''::text)) EXECUTE FUNCTION public.book();

CREATE TRIGGER counted BEFORE UPDATE ON public.account FOR EACH ROW WHEN ((old.* IS DISTINCT FROM new.*)) EXECUTE FUNCTION public.count_edit();

CREATE TRIGGER idle BEFORE UPDATE ON public.account FOR EACH ROW EXECUTE FUNCTION public.count_edit();

ALTER TABLE public.account DISABLE TRIGGER idle;

ALTER TABLE ONLY public.account
    ADD CONSTRAINT account_team_fkey FOREIGN KEY (team) REFERENCES public.team(id) ON DELETE SET NULL;

REVOKE ALL ON FUNCTION public.name_of(who integer) FROM PUBLIC;

-- PostgreSQL database dump complete

\unrestrict CEu65K28IBgcLe5yPJ5IKHyq8NHinOeKM1u1t22wL2Z2W32LAFmhRR2FfGq1IdC

