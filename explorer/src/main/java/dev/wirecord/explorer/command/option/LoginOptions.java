package dev.wirecord.explorer.command.option;

import static java.util.Objects.requireNonNull;

import dev.wirecord.explorer.send.Credentials;
import dev.wirecord.explorer.send.SaslMechanism;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The SASL options. */
public final class LoginOptions {

    private static final String VARIABLE = "WIRECORD_PASSWORD";

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--sasl",
            paramLabel = "MECHANISM",
            description =
                    "Authenticate with ${COMPLETION-CANDIDATES}. PLAIN and OAUTHBEARER send the secret itself, so use"
                            + " them with --tls.")
    private @Nullable SaslMechanism mechanism;

    @Option(names = "--user", paramLabel = "NAME", description = "The SASL user name; not for OAUTHBEARER.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "The file with the password or token, - for standard input. Default: the environment"
                    + " variable " + VARIABLE + ".")
    private @Nullable Path passwordFile;

    /** Returns the credentials, or null without {@code --sasl}. */
    public @Nullable Credentials credentials() throws IOException {
        if (mechanism == null) {
            require(user == null && passwordFile == null, "--user and --password-file require --sasl MECHANISM");
            return null;
        }
        boolean isToken = mechanism == SaslMechanism.OAUTHBEARER;
        require(isToken || user != null, "--sasl " + mechanism + " requires --user NAME");
        require(
                !isToken || user == null,
                "--user cannot be combined with " + mechanism + ": the token identifies the user");
        String secret = Secret.read(passwordFile, VARIABLE);
        require(
                secret != null,
                "--sasl requires a " + (isToken ? "token" : "password")
                        + ", from --password-file FILE or the environment" + " variable " + VARIABLE);
        return new Credentials(mechanism, isToken ? "" : requireNonNull(user), requireNonNull(secret));
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
