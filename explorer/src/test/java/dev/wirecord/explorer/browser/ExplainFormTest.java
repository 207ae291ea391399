package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The choices, the advice and the address of the page "Explain bytes". */
@ExtendWith(InstalledBrowser.class)
@Tag("slow")
@ParameterizedClass
@EnumSource(BothSites.class)
class ExplainFormTest {

    private static final String API_VERSIONS = "0000000e 0012 0000 00000007 0004 74657374";
    private static final String HEARTBEAT = "00000017 000c 0004 0000002a 0002 6d65 00 02 67 00000001 02 6d 00 00";

    /** A Heartbeat request whose group id has a length of 30. */
    private static final String MALFORMED = HEARTBEAT.replace("02 67", "1f 67");

    private static final String TWO_RESPONSES = "00000006 00000007 0000 00000006 00000008 001b";

    /** The PLAIN token of the user "alice" with the password "hunter2", after its length. */
    private static final String RAW_TOKEN = "0000000e 00616c69636500 68756e74657232";

    private static final String SASL_AUTHENTICATE = "0000001c 0024 0000 00000007 ffff " + RAW_TOKEN;
    private static final String BODY_ONLY = "the body only";

    private static final Browser browser = Browser.shared();

    @Parameter
    BothSites site;

    @BeforeEach
    void open() {
        browser.consoleMessages();
        site.open("explain.html");
    }

    private static void unfold() {
        browser.script("document.querySelector('.again').open = true");
    }

    private static void choose(String message, String version) {
        unfold();
        browser.choose("#message", message);
        browser.element("#version").clear();
        browser.element("#version").sendKeys(version);
    }

    private static void explain(String input) {
        unfold();
        browser.script("document.getElementById('input').value = arguments[0]", input);
        click("form button");
    }

    /** Clicks a button, and waits for a new error or an explanation with its link. */
    private static void click(String button) {
        String result = "#error, main p.quiet:not(.message *)";
        browser.script("document.querySelectorAll(arguments[0]).forEach((each) => each.remove())", result);
        browser.element(button).click();
        browser.await(() -> !browser.elements(result).isEmpty());
    }

    /** Returns the name and version of each message. */
    private static List<String> messages() {
        return browser.visibleTexts(".title").stream()
                .map(title -> title.split(",", -1)[0])
                .toList();
    }

    private static void awaitShown(String input, String... messages) {
        browser.await(() -> messages().equals(List.of(messages)));
        assertEquals(input, value("#input"));
    }

    private static String value(String control) {
        return browser.element(control).getDomProperty("value");
    }

    private static String notes() {
        return String.join("\n", browser.visibleTexts("p[role=status]"));
    }

    /** Returns a request with a random assignment, which does not compress. */
    private static String randomRequest(int length) {
        byte[] assignment = new byte[length];
        new Random(1).nextBytes(assignment);
        return request(assignment);
    }

    /** Returns a SyncGroup request v0. */
    private static String request(byte[] assignment) {
        return "%08x 000e 0000 00000007 ffff 0000 00000001 0000 00000001 0000 %08x "
                        .formatted(assignment.length + 28, assignment.length)
                + HexFormat.of().formatHex(assignment);
    }

    private static void assertNoLink(String input) {
        assertFalse(browser.address().contains("input="), input + " is in " + browser.address());
        assertEquals(List.of(), browser.elements("#link"), input);
    }

    @Test
    void showsEveryFrameOfAChosenResponse() {
        choose("HeartbeatResponse", "0");
        explain(TWO_RESPONSES);

        assertEquals(List.of("HeartbeatResponse v0", "HeartbeatResponse v0"), messages());
        assertTrue(browser.text("#message2 .tree").contains("REBALANCE_IN_PROGRESS"));
    }

    @Test
    void showsTheFramesAfterAChosenRequest() {
        choose("HeartbeatRequest", "");
        explain(HEARTBEAT + " 0000000c 0000002a 00 00000000 001b 00 " + API_VERSIONS);

        assertEquals(List.of("HeartbeatRequest v4", "HeartbeatResponse v4", "ApiVersionsRequest v0"), messages());
        assertTrue(notes().contains("applies to the first frame"), notes());
    }

    @Test
    void showsTheFramesAfterAMalformedRequest() {
        explain(MALFORMED + " " + API_VERSIONS);

        assertEquals(List.of("HeartbeatRequest v4", "ApiVersionsRequest v0"), messages());
    }

    @Test
    void rejectsAChoiceThatItCannotApply() {
        browser.choose("#frame", BODY_ONLY);
        explain("000167 00000001 00016d");
        assertEquals("A body does not identify its message: choose one under Message.", browser.text("#error"));

        browser.choose("#frame", "size, header and body");
        choose("FetchRequest", "");
        explain(API_VERSIONS);
        assertTrue(browser.text("#error")
                .startsWith("FetchRequest is chosen, but the request header has API key 18 (ApiVersions)"));

        choose("ApiVersionsRequest", "3");
        explain(API_VERSIONS);
        assertTrue(browser.text("#error").startsWith("ApiVersionsRequest v3 is chosen"), browser.text("#error"));

        choose("Detect automatically", "3");
        explain(API_VERSIONS);
        assertTrue(browser.text("#error").startsWith("A version needs a message"), browser.text("#error"));
        assertEquals(List.of(), messages());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void showsAllBytesOnRequestAndAfterAReload(boolean fitsInALink) {
        String input = fitsInALink ? request(new byte[6000]) : randomRequest(6000);
        explain(input);
        assertFalse(browser.elements(".left-out").isEmpty());
        assertEquals("Show all", browser.text(".all"));

        click(".all");
        assertEquals(6032L, browser.script("return document.querySelectorAll('[role=gridcell]').length"));

        browser.reload();
        awaitShown(input, "SyncGroupRequest v0");
        assertEquals(List.of(), browser.elements(".left-out, .pager"));
    }

    @Test
    void advisesInTheWordsOfThePage() {
        explain("");
        assertEquals("The input is empty. Paste bytes, or choose a file.", browser.text("#error"));

        for (String input : List.of("000167 00000001 00016d", "00000006 00000007 001b", "0000 0000 0000 0000 ff")) {
            explain(input);
            assertFalse(notes().contains("--api"), notes());
        }
        choose("FetchResponse", "12");
        explain("00000006 00000007 001b");
        assertTrue(notes().contains("select one under Message"), notes());
    }

    @Test
    void pointsToTheCommandForACapture(@TempDir Path folder) throws IOException {
        String header = "d4c3b2a1 0200 0400 00000000 00000000 00000400 01000000";
        byte[] pcap = HexFormat.of().parseHex((header + "cafe".repeat(100)).replace(" ", ""));
        choose("FetchResponse", "");
        browser.element("#file")
                .sendKeys(Files.write(folder.resolve("kafka.pcap"), pcap).toString());
        if (site == BothSites.SERVED) {
            click("form button");
        }
        browser.await(() -> !browser.elements("#error").isEmpty());

        assertTrue(browser.text("#error").contains("wirecord explain --site DIR FILE"), browser.text("#error"));
        assertFalse(value("#input").contains("cafe"), "the traffic stays out of the form and the address");
    }

    @Test
    void readsHexInACodeFence() {
        explain("```hex\n" + HEARTBEAT + "\n```\n");

        assertEquals(List.of("HeartbeatRequest v4"), messages());
    }

    @Test
    void readsACodeFenceBetweenSentencesWithoutLinkingThem() {
        explain("My client sends this:\n```\n" + HEARTBEAT + "\n```\nThe password is hunter2.");

        assertEquals(List.of("HeartbeatRequest v4"), messages());
        assertNoLink("the sentences");
    }

    @Test
    void anEmptyFileDoesNotLeaveTheEarlierInput(@TempDir Path folder) throws IOException {
        explain(HEARTBEAT);
        unfold();
        browser.element("#file")
                .sendKeys(Files.createFile(folder.resolve("empty.bin")).toString());
        if (site == BothSites.SERVED) {
            click("form button");
        }
        browser.await(() -> !browser.elements("#error").isEmpty());

        assertEquals("The input is empty. Paste bytes, or choose a file.", browser.text("#error"));
    }

    @Test
    void theAddressHasTheMessageThatIsShown() {
        explain(HEARTBEAT);
        browser.element("#link").click();
        awaitShown(HEARTBEAT, "HeartbeatRequest v4");
        choose("HeartbeatResponse", "0");
        explain(TWO_RESPONSES);
        String address = browser.address();
        assertEquals(address, browser.element("#link").getDomProperty("href"));

        browser.reload();
        awaitShown(TWO_RESPONSES, "HeartbeatResponse v0", "HeartbeatResponse v0");

        site.open("errors.html");
        browser.open(address);
        awaitShown(TWO_RESPONSES, "HeartbeatResponse v0", "HeartbeatResponse v0");
        assertEquals(List.of("HeartbeatResponse", "0"), List.of(value("#message"), value("#version")));
        assertEquals(List.of(), browser.consoleMessages());
    }

    @Test
    void backRestoresTheInputAndTheChoices() {
        explain(HEARTBEAT);
        choose("HeartbeatResponse", "0");
        explain(TWO_RESPONSES);
        browser.element("a[href='errors.html']").click();
        browser.await(() -> browser.title().equals("Error codes"));

        browser.back();
        awaitShown(TWO_RESPONSES, "HeartbeatResponse v0", "HeartbeatResponse v0");
        browser.back();
        awaitShown(HEARTBEAT, "HeartbeatRequest v4");
        assertEquals(List.of("", ""), List.of(value("#message"), value("#version")));
        browser.back();
        awaitShown("");
    }

    @Test
    void backRestoresInputThatIsTooLongForALink() {
        explain(HEARTBEAT);
        explain(randomRequest(9000));
        assertEquals(List.of(), browser.elements("#link"));
        assertFalse(browser.address().contains("input="), browser.address());
        browser.element("a[href='errors.html']").click();
        browser.await(() -> browser.title().equals("Error codes"));

        browser.back();
        awaitShown(randomRequest(9000), "SyncGroupRequest v0");
    }

    @Test
    void secretsStayOutOfTheAddress() {
        String renewToken = "0000001a 0027 0001 00000007 ffff 00000004 cafebabe 0000000000000001";
        String alterConfigs =
                "00000024 0021 0000 00000007 ffff 00000001 04 0000 00000001 0008 70617373776f7264 0000 00";
        String truncatedHeartbeat = HEARTBEAT.replace("00000017", "00000117");
        for (String input : List.of(
                SASL_AUTHENTICATE,
                renewToken,
                alterConfigs,
                "INFO password=hunter2\nDEBUG sending: " + HEARTBEAT.replace(" ", ""),
                HEARTBEAT + " " + SASL_AUTHENTICATE,
                "00000011 0011 0000 00000006 ffff 0005 504c41494e " + RAW_TOKEN,
                truncatedHeartbeat + " " + SASL_AUTHENTICATE)) {
            explain(API_VERSIONS);
            assertTrue(browser.address().contains("input="), browser.address());

            explain(input);
            assertNoLink(input);
            assertTrue(browser.text("main").contains("There is no link, because"), input);
        }
    }

    @Test
    void aChoiceDoesNotPutASecretIntoTheAddress() {
        choose("HeartbeatResponse", "0");
        explain(SASL_AUTHENTICATE);
        assertNoLink(SASL_AUTHENTICATE);

        String config = "04 01 09 70617373776f7264 02 78 00";
        choose("ConfigRecord", "0");
        explain(config);
        assertNoLink(config);
        assertTrue(browser.text("main").contains("this kind of message can contain a secret"));
    }

    @Test
    void aSecretSurvivesAReloadWithoutALink() {
        explain(HEARTBEAT);
        explain(SASL_AUTHENTICATE);

        browser.reload();
        awaitShown(SASL_AUTHENTICATE, "SaslAuthenticateRequest v0");
        assertNoLink(SASL_AUTHENTICATE);
        browser.back();
        awaitShown(HEARTBEAT, "HeartbeatRequest v4");
    }

    @Test
    void rejectedInputSurvivesAReloadButNotTheLinkToThePage() {
        explain(RAW_TOKEN);
        assertTrue(browser.text("#error").contains("SASL"), browser.text("#error"));
        assertNoLink(RAW_TOKEN);

        explain("00 zz");
        assertNoLink("00 zz");
        browser.reload();
        assertEquals("00 zz", value("#input"));
        assertFalse(browser.elements("#error").isEmpty());

        browser.element("nav a[href='explain.html']").click();
        browser.await(() -> browser.elements("#error").isEmpty());
        awaitShown("");
    }

    @Test
    void followingAnErrorKeepsTheInput() {
        explain(MALFORMED);
        browser.element("[role=alert] a").click();
        assertEquals(browser.elements("[role=gridcell]").get(0x12), browser.focused());

        String address = browser.address();
        site.open("errors.html");
        browser.open(address);
        awaitShown(MALFORMED, "HeartbeatRequest v4");
    }

    @Test
    void aTruncatedLinkIsAnError() {
        explain(HEARTBEAT);
        String address = browser.address();

        browser.open(address.substring(0, address.length() - 12));
        browser.await(() -> !browser.elements("#error").isEmpty());
        assertEquals("The link is invalid: it was probably truncated.", browser.text("#error"));
    }
}
