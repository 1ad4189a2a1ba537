package io.ozone.s3.console;

import io.ozone.s3.error.S3Exception;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.StringUtil;

/** Tells a person why a sign-in through a provider has failed. The browser shows this response as a page. */
final class FailedSignInPage {
    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Sign-in failed &middot; Ozone</title>
            <link rel="icon" href="../shared/icon.svg">
            <link rel="stylesheet" href="../shared/base.css">
            <link rel="stylesheet" href="../console.css">
            <div class="welcome">
              <div class="banner">
                <div class="brand">
                  <img src="../shared/icon.svg" alt="" width="30" height="30">Ozone<span>Console</span>
                </div>
              </div>
              <main class="stack">
                <h1>Sign-in failed</h1>
                <div class="note bad" role="alert">%s</div>
                <a class="button" href="../">Back to the sign-in page</a>
              </main>
            </div>
            </html>
            """;

    private FailedSignInPage() {}

    static void send(Response response, Callback callback, S3Exception reason) {
        String page = PAGE.formatted(StringUtil.sanitizeXmlString(String.valueOf(reason.getMessage())));
        response.setStatus(reason.status());
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/html; charset=utf-8");
        response.write(true, ByteBuffer.wrap(page.getBytes(StandardCharsets.UTF_8)), callback);
    }
}
