package dev.lockstep.testkit.hibernate;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.CurrentTimestamp;

/** The entity of {@link HqlComparisonIT}, with an attribute of each common type. */
@Entity(name = "Item")
@Table(indexes = {@Index(columnList = "soon"), @Index(columnList = "soonInstant")})
class HqlItem {
  enum Grade {
    LOW,
    HIGH
  }

  @Id long id;
  Integer qty;

  @Column(precision = 10, scale = 2)
  BigDecimal price;

  Double ratio;
  Float weight;
  String name;
  Boolean paid;
  Grade grade;
  byte[] bytes;
  LocalDate due;
  LocalTime opens;

  // The same moment in four types.
  LocalDateTime starts;
  Instant created;
  OffsetDateTime sent;
  Date legacy;

  // Half an hour before or after the start of the test.
  LocalDateTime soon;
  Instant soonInstant;
  Date soonLegacy;

  @CurrentTimestamp
  @ColumnDefault("'2000-01-01 00:00:00'")
  LocalDateTime saved;

  @ManyToOne(fetch = FetchType.LAZY)
  HqlItem parent;

  @ElementCollection @OrderColumn List<String> tags = new ArrayList<>();
  @ElementCollection Map<String, Integer> scores = new HashMap<>();

  /** Returns five items, two of them around the start of summer time, and one full of NULLs. */
  static List<HqlItem> samples() {
    List<HqlItem> items =
        List.of(
            of(1, 7, "10.00", "SHOP\\east", "2024-01-31T23:30:15.123456"),
            of(2, -3, "0.35", "SHOPeast", "2024-03-10T01:59:59"),
            of(3, 7, "-2.50", " Zoë 50%_ ", "2024-03-10T03:00"),
            of(4, 12, "19.99", "banana", "1999-10-30T21:05:00.5"),
            of(5, 2, "1.10", "", "2040-07-01T00:00"),
            new HqlItem());
    items.get(5).id = 6;
    items.get(1).parent = items.get(0);
    items.get(2).parent = items.get(1);
    items.get(0).tags.addAll(List.of("red", "blue"));
    items.get(1).tags.add("blue");
    items.get(0).scores.putAll(Map.of("a", 1, "b", 2));
    return items;
  }

  private static HqlItem of(int id, int qty, String price, String name, String starts) {
    HqlItem item = new HqlItem();
    item.id = id;
    item.qty = qty;
    item.price = new BigDecimal(price);
    item.ratio = id * 0.17;
    item.weight = id / 10f;
    item.name = name;
    item.paid = id % 2 == 0;
    item.grade = Grade.values()[id % 2];
    item.bytes = new byte[] {(byte) id, -1};
    item.starts = LocalDateTime.parse(starts);
    item.due = item.starts.toLocalDate();
    item.opens = item.starts.toLocalTime().withNano(0);
    item.sent = item.starts.atZone(ZoneId.systemDefault()).toOffsetDateTime();
    item.created = item.sent.toInstant();
    item.legacy = Timestamp.from(item.created);
    item.soonInstant = Instant.now().plus(Duration.ofMinutes(id < 3 ? -30 : 30));
    item.soon = LocalDateTime.now(ZoneId.systemDefault()).plusMinutes(id < 3 ? -30 : 30);
    item.soonLegacy = Timestamp.from(item.soonInstant);
    return item;
  }
}
