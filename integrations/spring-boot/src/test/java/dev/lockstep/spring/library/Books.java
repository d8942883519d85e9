package dev.lockstep.spring.library;

import dev.lockstep.spring.library.Library.Book;
import java.time.LocalDate;
import java.util.List;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.relational.core.sql.LockMode;
import org.springframework.data.relational.repository.Lock;
import org.springframework.data.repository.ListCrudRepository;
import org.springframework.data.repository.ListPagingAndSortingRepository;

interface Books extends ListCrudRepository<Book, Long>, ListPagingAndSortingRepository<Book, Long> {
  @Lock(LockMode.PESSIMISTIC_WRITE)
  Book findForWriteByTitle(String title);

  @Lock(LockMode.PESSIMISTIC_READ)
  Book findForReadByTitle(String title);

  @Lock(LockMode.PESSIMISTIC_WRITE)
  List<Book> findForWriteByTitleNotNull(Pageable page);

  @Query("SELECT id FROM book FOR UPDATE NOWAIT")
  List<Long> lockAllAtOnce();

  List<Book> findByTitleContaining(String part);

  List<Book> findByTitleNotContaining(String part);

  List<Book> findByTitleStartingWithIgnoreCaseOrTitleEndingWith(String start, String end);

  List<Book> findByTitleLike(String pattern);

  List<Book> findByDue(LocalDate day);
}
