package dev.garrison.tools.site;

import com.google.common.net.HostAndPort;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Invitation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The actions of {@code garrison site} on a federation's folder. */
final class OperatorActions {

  private final Arguments given;

  OperatorActions(Arguments given) {
    this.given = given;
  }

  private Path folder() {
    return SiteOptions.FEDERATION.required(given, "name the federation's folder");
  }

  void invite() throws IOException {
    List<String> names = given.operands().subList(1, given.operands().size());
    names.forEach(Federation::checkName);
    HostAndPort address =
        SiteOptions.ADDRESS.required(
            given, "say where the site will reach the server, as HOST:PORT");
    Duration validity = SiteOptions.EXPIRES.get(given);
    OutputPlace.checkFolder("federation", folder());
    Map<String, Path> files = new LinkedHashMap<>();
    for (String name : names) {
      if (files.put(name, invitationFile(name, names.size() > 1)) != null) {
        throw new UserException(name + ": is given twice; name each site once");
      }
    }
    Federation federation = Federation.create(folder(), Clock.systemUTC());
    federation.checkInvitable(names);
    String fingerprint = "";
    for (String name : names) {
      Invitation invitation = federation.invite(name, address, validity);
      invitation.write(files.get(name));
      fingerprint = invitation.fingerprint();
      System.out.printf(
          "invited %s; send it %s privately: the file works once, until %s%n",
          name, files.get(name), invitation.expires());
    }
    System.out.println("fingerprint: " + fingerprint);
  }

  private Path invitationFile(String name, boolean several) throws IOException {
    Path out =
        SiteOptions.OUT
            .find(given)
            .map(place ->
                several || Files.isDirectory(place) ? place.resolve(name + ".invite") : place)
            .orElseGet(() -> OptionValues.path("out", name + ".invite"));
    OutputPlace.checkFile("out", out);
    if (Files.exists(out) && Files.size(out) > 0 && !isInvitationOf(name, out)) {
      throw SiteOptions.OUT.refusal(out, "exists with other content; name another file");
    }
    return out;
  }

  private static boolean isInvitationOf(String name, Path file) {
    try {
      return Invitation.read(file).name().equals(name);
    } catch (UserException somethingElse) {
      return false;
    }
  }

  void list() throws IOException {
    Federation federation = Federation.open(folder(), Clock.systemUTC());
    System.out.print(
        new TextTable(
                List.of("site", "status"),
                federation.members().stream()
                    .map(member -> List.of(member.name(), member.status(federation.now())))
                    .toList())
            .in(TextTable.Format.TEXT));
  }

  void revoke() throws IOException {
    String name = given.operands().get(1);
    System.out.println(
        Federation.open(folder(), Clock.systemUTC()).revoke(name)
            ? "revoked " + name + "; a running server cuts it off before its next step"
            : name + " was revoked already");
  }
}
