import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.tools.tar.TarConstants;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarOutputStream;

/**
 * Packs a directory as a tar.gz whose bytes do not depend on who builds it, or when. A jar that
 * occurs again becomes a hard link, which Maven's assembly plug-in cannot write.
 *
 * <p>Arguments: the directory, its name in the archive, the time of all files, and the archive.
 */
final class Pack {
  private final Path root;
  private final String rootName;
  private final Instant time;
  private final List<Path> packedJars = new ArrayList<>();

  private Pack(Path root, String rootName, Instant time) {
    this.root = root;
    this.rootName = rootName;
    this.time = time;
  }

  public static void main(String[] arguments) throws IOException {
    new Pack(Path.of(arguments[0]), arguments[1], Instant.parse(arguments[2]))
        .writeTo(Path.of(arguments[3]));
  }

  private void writeTo(Path archive) throws IOException {
    try (Stream<Path> files = Files.walk(root);
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive));
        TarOutputStream tar = new TarOutputStream(new GZIPOutputStream(out), "UTF-8")) {
      tar.setLongFileMode(TarOutputStream.LONGFILE_POSIX);
      for (Path file : files.sorted(Comparator.comparing(this::nameOf)).toList()) {
        add(file, tar);
      }
    }
  }

  private void add(Path file, TarOutputStream tar) throws IOException {
    Path original = packedCopyOf(file);
    if (Files.isDirectory(file)) {
      tar.putNextEntry(entry(nameOf(file) + "/", TarConstants.LF_DIR, 0755));
    } else if (original != null) {
      TarEntry link = entry(nameOf(file), TarConstants.LF_LINK, 0644);
      link.setLinkName(nameOf(original));
      tar.putNextEntry(link);
    } else {
      int mode = file.startsWith(root.resolve("bin")) ? 0755 : 0644;
      TarEntry entry = entry(nameOf(file), TarConstants.LF_NORMAL, mode);
      entry.setSize(Files.size(file));
      tar.putNextEntry(entry);
      Files.copy(file, tar);
      if (file.toString().endsWith(".jar")) {
        packedJars.add(file);
      }
    }
    tar.closeEntry();
  }

  /** Returns an earlier jar with the same name and content, or null. */
  private Path packedCopyOf(Path file) throws IOException {
    for (Path jar : packedJars) {
      if (jar.getFileName().equals(file.getFileName()) && Files.mismatch(jar, file) < 0) {
        return jar;
      }
    }
    return null;
  }

  private TarEntry entry(String name, byte type, int mode) {
    TarEntry entry = new TarEntry(name, type);
    entry.setMode(mode);
    entry.setModTime(time.toEpochMilli());
    entry.setNames("root", "root");
    return entry;
  }

  private String nameOf(Path file) {
    return Path.of(rootName).resolve(root.relativize(file)).toString().replace('\\', '/');
  }
}
