package dev.lockstep.spring.library;

import org.springframework.data.jpa.repository.JpaRepository;

interface Readers extends JpaRepository<Library.Reader, Integer> {}
