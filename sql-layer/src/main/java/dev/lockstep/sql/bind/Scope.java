package dev.lockstep.sql.bind;

final class Scope {}
