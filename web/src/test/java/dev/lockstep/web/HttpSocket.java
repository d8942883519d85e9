package dev.lockstep.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.CharBuffer;
import java.util.List;
import java.util.stream.Stream;

/** A socket for requests that an HTTP client would not send. */
final class HttpSocket implements AutoCloseable {
  private final Socket socket;
  private final BufferedReader in;

  HttpSocket(int port) throws IOException {
    this(new Socket("127.0.0.1", port));
  }

  HttpSocket(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout((int) TestPorts.PATIENCE.toMillis());
    this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
  }

  static int statusOf(int port, String request) throws IOException {
    try (HttpSocket socket = new HttpSocket(port)) {
      return socket.send(request).status();
    }
  }

  /** The text of a POST; further headers end with a line break. */
  static String post(String path, String headers, String body) {
    return "POST "
        + path
        + " HTTP/1.1\nHost: localhost\n"
        + headers
        + "Content-Length: "
        + body.length()
        + "\n\n"
        + body;
  }

  HttpSocket send(String text) throws IOException {
    socket.getOutputStream().write(text.replace("\n", "\r\n").getBytes(UTF_8));
    return this;
  }

  /** Reads the head of a response. */
  int status() throws IOException {
    List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
    if (head.isEmpty()) {
      throw new EOFException("the port has closed the socket");
    }
    return Integer.parseInt(head.get(0).split(" ")[1]);
  }

  /** Reads a response that has a length and only ASCII, and returns its body. */
  String body() throws IOException {
    int length = 0;
    for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
      if (line.startsWith("content-length: ")) {
        length = Integer.parseInt(line.substring(line.indexOf(' ') + 1));
      }
    }
    CharBuffer body = CharBuffer.allocate(length);
    while (body.hasRemaining()) {
      if (in.read(body) < 0) {
        throw new EOFException("the port has closed the socket");
      }
    }
    return body.flip().toString();
  }

  /** The further lines, until the port closes the socket. */
  Stream<String> lines() {
    return in.lines();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
