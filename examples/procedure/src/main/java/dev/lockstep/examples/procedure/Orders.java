package dev.lockstep.examples.procedure;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;

/** An example that places each order with one call of a stored procedure. */
public final class Orders {
  /** The SQLSTATE of a RAISE that names none. */
  private static final String RAISED = "P0001";

  private Orders() {}

  /** Takes the JDBC URL of an empty database. */
  public static void main(String[] args) throws SQLException, IOException {
    run(args[0], System.out);
  }

  static void run(String url, PrintStream out) throws SQLException, IOException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        InputStream schema = Orders.class.getResourceAsStream("/schema.sql")) {
      statement.execute(new String(schema.readAllBytes(), StandardCharsets.UTF_8));

      out.println(order(connection, "Ann", 1, 2));
      out.println(order(connection, "Bob", 1, 2));

      try (ResultSet row = statement.executeQuery("SELECT stock FROM product WHERE id = 1")) {
        row.next();
        out.println("Left of product 1: " + row.getInt(1));
      }
    }
  }

  private static String order(Connection connection, String customer, Integer... products)
      throws SQLException {
    try (CallableStatement call = connection.prepareCall("{call place_order(?, ?, ?, ?)}")) {
      call.setString(1, customer);
      call.setArray(2, connection.createArrayOf("integer", products));
      call.registerOutParameter(3, Types.BIGINT);
      call.registerOutParameter(4, Types.NUMERIC);
      call.execute();
      return customer + " pays " + call.getBigDecimal(4) + " for order " + call.getLong(3);
    } catch (SQLException e) {
      if (!RAISED.equals(e.getSQLState())) {
        throw e;
      }
      return customer + " is refused: " + e.getMessage();
    }
  }
}
