package dev.garrison.sites.federation;

import com.google.common.collect.Streams;
import com.google.common.net.HostAndPort;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A federation's folder: its authority and its members. Commands and a running server change it
 * under a lock, and replace files at once, so readers need none. Any thread.
 */
public final class Federation {
  private static final String MEMBERS = "members.json";
  private static final String AUTHORITY = "authority.pem";
  private static final String AUTHORITY_KEY = "authority-key.pem";
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._-]{0,63}");

  private final PrivateFolder folder;
  private final Clock clock;
  private final CertificateAuthority authority;

  /** Parsing the list at each of a thousand enrolments would take longer than the handshakes. */
  private volatile Optional<Parsed> parsed = Optional.empty();

  private record Parsed(String text, List<Member> members) {}

  private Federation(PrivateFolder folder, Clock clock) throws IOException {
    this.folder = folder;
    this.clock = clock;
    try {
      authority = CertificateAuthority.of(text(AUTHORITY), text(AUTHORITY_KEY));
    } catch (IllegalArgumentException e) {
      throw damaged(e);
    }
  }

  private UserException damaged(IllegalArgumentException cause) {
    return new UserException(
        "%s: %s; restore the folder".formatted(folder.path(), cause.getMessage()), cause);
  }

  /**
   * Opens an existing federation.
   *
   * @throws UserException if there is none, or others have access to it
   */
  public static Federation open(Path dir, Clock clock) throws IOException {
    if (!Files.exists(dir.resolve(AUTHORITY))) {
      throw new UserException(
          dir + ": is not a federation's folder; the first garrison site invite creates one");
    }
    return new Federation(new PrivateFolder(dir.toAbsolutePath()), clock);
  }

  /** Opens a federation, and creates it first if there is none. */
  public static Federation create(Path dir, Clock clock) throws IOException {
    PrivateFolder folder = new PrivateFolder(dir.toAbsolutePath());
    folder.adopt();
    return locked(
        folder,
        () -> {
          if (folder.readText(MEMBERS).isEmpty()) {
            if (folder.readText(AUTHORITY).isPresent()) {
              throw new UserException(
                  "%s: has an authority but no %s; restore that file, or name a new folder"
                      .formatted(dir, MEMBERS));
            }
            CertificateAuthority made = CertificateAuthority.create(secret(8));
            folder.writeText(AUTHORITY_KEY, made.privateKey());
            folder.writeText(AUTHORITY, made.certificate());
            folder.writeText(MEMBERS, MembersFile.text(List.of()));
          }
          return new Federation(folder, clock);
        });
  }

  private interface Update<T> {
    T run() throws IOException;
  }

  /** A file's lock belongs to the whole process, so its threads take turns. */
  @SuppressWarnings("try")
  private static synchronized <T> T locked(PrivateFolder folder, Update<T> update)
      throws IOException {
    try (Closeable lock = folder.exclusive()) {
      return update.run();
    }
  }

  private static String secret(int length) {
    byte[] bytes = new byte[length];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private String text(String name) throws IOException {
    return folder
        .readText(name)
        .orElseThrow(
            () -> new UserException(folder.path().resolve(name) + ": is missing; restore it"));
  }

  /** All sites ever invited, by number, in a new list. */
  public List<Member> members() throws IOException {
    String text = text(MEMBERS);
    Optional<Parsed> known = parsed.filter(last -> last.text().equals(text));
    if (known.isPresent()) {
      return new ArrayList<>(known.get().members());
    }
    List<Member> members = MembersFile.parse(folder.path().resolve(MEMBERS), text);
    parsed = Optional.of(new Parsed(text, List.copyOf(members)));
    return members;
  }

  private void write(List<Member> members) throws IOException {
    String text = MembersFile.text(members);
    folder.writeText(MEMBERS, text);
    parsed = Optional.of(new Parsed(text, List.copyOf(members)));
  }

  /** A value that changes with the members, and is cheap enough to compare at every step. */
  public Object revision() {
    try {
      BasicFileAttributes file =
          Files.readAttributes(folder.path().resolve(MEMBERS), BasicFileAttributes.class);
      return Arrays.asList(file.fileKey(), file.lastModifiedTime(), file.size());
    } catch (IOException e) {
      return Reason.of(e);
    }
  }

  /** Refuses a name that could be more than text in a terminal, a path or a table. */
  public static void checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new UserException(
          "\"%s\" is not a site's name; use up to 64 letters and digits, with . _ - after the first"
              .formatted(PeerText.clean(name)));
    }
  }

  /**
   * Invites a site. An unused invitation of the same name becomes invalid.
   *
   * @throws UserException if a site of that name has enrolled and is not revoked
   */
  public Invitation invite(String name, HostAndPort address, Duration validity) throws IOException {
    checkName(name);
    Invitation invitation =
        new Invitation(
            name,
            address,
            authority.certificate(),
            secret(32),
            now().plus(validity).truncatedTo(ChronoUnit.SECONDS));
    return locked(
        folder,
        () -> {
          List<Member> members = members();
          Optional<Member> earlier = named(members, name).filter(member -> !member.revoked());
          checkInvitable(members, name);
          int number = earlier.map(Member::number).orElse(members.size());
          earlier.ifPresent(members::remove);
          members.add(
              number,
              new Member(
                  number,
                  name,
                  invitation.tokenHash(),
                  invitation.expires(),
                  Optional.empty(),
                  false));
          InvitedHosts.add(folder, address.getHost());
          write(members);
          return invitation;
        });
  }

  /** Refuses the names that {@link #invite} would refuse for having enrolled. */
  public void checkInvitable(List<String> names) throws IOException {
    List<Member> members = members();
    names.forEach(name -> checkInvitable(members, name));
  }

  private static void checkInvitable(List<Member> members, String name) {
    if (named(members, name).filter(member -> !member.revoked()).flatMap(Member::key).isPresent()) {
      throw new UserException(
          name
              + ": has enrolled already; revoke it first, or choose another name (if only the server has moved, the site edits the address in its invitation)");
    }
  }

  /** Shuts a site out for good; returns false if it was out already. */
  public boolean revoke(String name) throws IOException {
    return locked(
        folder,
        () -> {
          List<Member> members = members();
          Member old =
              named(members, name)
                  .orElseThrow(() ->
                      new UserException(
                          "no site is called \"%s\"; garrison site list shows the names"
                              .formatted(PeerText.clean(name))));
          members.set(
              old.number(),
              new Member(old.number(), name, old.tokenHash(), old.expires(), old.key(), true));
          write(members);
          return !old.revoked();
        });
  }

  private static Optional<Member> named(List<Member> members, String name) {
    return Streams.findLast(members.stream().filter(member -> member.name().equals(name)));
  }

  /**
   * Binds each token to its key, unless it is bound to another. The list is written only once.
   *
   * @return for each request, the key's certificate, or a refusal in words for the site
   */
  public List<StatusOr<String>> enrol(List<EnrolRequest> requests) throws IOException {
    return locked(
        folder,
        () -> {
          List<Member> members = members();
          List<Member> before = List.copyOf(members);
          List<StatusOr<String>> certificates = new ArrayList<>();
          for (EnrolRequest request : requests) {
            try {
              certificates.add(StatusOr.fromValue(bind(request, members)));
            } catch (StatusRuntimeException e) {
              certificates.add(StatusOr.fromStatus(e.getStatus()));
            }
          }
          if (!members.equals(before)) {
            write(members);
          }
          return certificates;
        });
  }

  /**
   * The same for one request, whose key is in DER.
   *
   * @throws StatusRuntimeException with the reason for a refusal
   */
  public String enrol(String token, byte[] key) throws IOException {
    EnrolRequest request =
        EnrolRequest.newBuilder().setToken(token).setPublicKey(ByteString.copyFrom(key)).build();
    StatusOr<String> certificate = enrol(List.of(request)).getFirst();
    if (!certificate.hasValue()) {
      throw certificate.getStatus().asRuntimeException();
    }
    return certificate.getValue();
  }

  private String bind(EnrolRequest request, List<Member> members) {
    String hash = Invitation.hash(request.getToken());
    Optional<String> offered =
        Optional.of(Base64.getEncoder().encodeToString(request.getPublicKey().toByteArray()));
    Member old =
        members.stream()
            .filter(member -> member.tokenHash().equals(hash))
            .findAny()
            .orElseThrow(
                () -> denied("the invitation is unknown here, or a later one has replaced it"));
    if (!old.isActive(now())) {
      throw denied(
          old.revoked() ? "this site was revoked" : "the invitation expired at " + old.expires());
    } else if (old.key().isPresent() && !old.key().equals(offered)) {
      throw denied("the invitation was already used, from another home");
    }
    Member enrolled = new Member(old.number(), old.name(), hash, old.expires(), offered, false);
    String certificate = certify(enrolled);
    members.set(old.number(), enrolled);
    return certificate;
  }

  private static StatusRuntimeException denied(String why) {
    return Status.PERMISSION_DENIED
        .withDescription(why + "; ask for a new invitation")
        .asRuntimeException();
  }

  /** A new certificate for a member that has a key. */
  public String certify(Member member) {
    try {
      return authority.certifyClient(
          new TaskId("site", member.number()), member.key().orElseThrow(), now());
    } catch (IllegalArgumentException e) {
      throw Status.INVALID_ARGUMENT
          .withDescription("expected a public key on the curve P-256")
          .withCause(e)
          .asRuntimeException();
    }
  }

  /** A new key for the server, which is never stored and lasts as long as the authority. */
  public Credentials serverCredentials() {
    X509Certificate own = TlsContexts.certificate(authority.certificate());
    try {
      return authority.issue(
          new TaskId("server", 0),
          own.getNotBefore().toInstant(),
          own.getNotAfter().toInstant(),
          InvitedHosts.read(folder));
    } catch (IllegalArgumentException e) {
      throw damaged(e);
    } catch (IOException e) {
      throw new UserException(Reason.withFile(e) + "; restore the federation's folder", e);
    }
  }

  /** The time by which invitations and certificates expire. */
  public Instant now() {
    return clock.instant();
  }
}
