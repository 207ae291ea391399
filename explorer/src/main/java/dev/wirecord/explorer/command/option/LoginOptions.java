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

/** Who a command logs in as. */
public final class LoginOptions {

    private static final String VARIABLE = "WIRECORD_PASSWORD";

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--sasl",
            paramLabel = "MECHANISM",
            description = "Log in with ${COMPLETION-CANDIDATES}. PLAIN and OAUTHBEARER send the secret itself, so use"
                    + " them with --tls.")
    private @Nullable SaslMechanism mechanism;

    @Option(names = "--user", paramLabel = "NAME", description = "The user to log in as; a token has its own.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "The file with the password or token, - for standard input; otherwise it is in the environment"
                            + " variable " + VARIABLE + ".")
    private @Nullable Path passwordFile;

    /** What to log in with, or null where nobody logs in. */
    public @Nullable Credentials credentials() throws IOException {
        if (mechanism == null) {
            require(user == null && passwordFile == null, "--user and --password-file go with --sasl MECHANISM");
            return null;
        }
        boolean isToken = mechanism == SaslMechanism.OAUTHBEARER;
        require(isToken || user != null, "--sasl " + mechanism + " needs --user NAME");
        require(!isToken || user == null, "--user does not go with " + mechanism + ", as the token says who it is");
        String secret = Secret.read(passwordFile, VARIABLE);
        require(
                secret != null,
                "--sasl needs a " + (isToken ? "token" : "password") + ", from --password-file FILE or the environment"
                        + " variable " + VARIABLE);
        return new Credentials(mechanism, isToken ? "" : requireNonNull(user), requireNonNull(secret));
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
