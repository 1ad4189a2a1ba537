// A real OpenID Connect server on a free port of loopback, for SingleSignOnIT.
// It prints its issuer, reads the console's redirect URL, prints "ready", and exits when its input closes.
// The library's own pages load fonts from the internet, so this file replaces them.
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { pathToFileURL } from "node:url";

const installed = createRequire(`${process.env.OIDC_PROVIDER_HOME}/`).resolve("oidc-provider");
const { default: Provider } = await import(pathToFileURL(installed));

const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
// For a browser, localhost is another site than the console's 127.0.0.1.
const issuer = `http://localhost:${server.address().port}`;
const input = createInterface({ input: process.stdin }).on("close", () => process.exit());
console.log(issuer);
const [consoleCallback] = await once(input, "line");

const client = (id, more) => ({ client_id: id, client_secret: "secret", redirect_uris: [`${issuer}/code`], ...more });
const provider = new Provider(issuer, {
  clients: [
    client("console", { client_secret: "s3cret:+ 1", redirect_uris: [consoleCallback] }),
    client("program"),
    client("stranger"),
    client("brief"),
    client("symmetric", { id_token_signed_response_alg: "HS256" }),
  ],
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  enabledJWA: { idTokenSigningAlgValues: ["RS256", "HS256"] },
  pkce: { required: (_context, asking) => asking.clientId === "console" },
  claims: { openid: ["sub", "groups"], profile: ["preferred_username"] },
  conformIdTokenClaims: false,
  findAccount: (_context, name) => ({
    accountId: name,
    claims: () => ({ sub: name, preferred_username: name, groups: name === "dana" ? ["analysts"] : [] }),
  }),
  ttl: {
    IdToken: (_context, _token, asking) => (asking.clientId === "brief" ? 1 : 3600),
    AccessToken: 3600,
    Grant: 3600,
    Interaction: 3600,
    Session: 3600,
  },
  cookies: { keys: [randomUUID()] },
  features: { devInteractions: { enabled: false }, rpInitiatedLogout: { enabled: false } },
  renderError: (context, error) => {
    context.body = error;
  },
});

function page(response, html) {
  response.writeHead(200, { "Content-Type": "text/html" }).end(`<!doctype html><main>${html}</main>`);
}

async function interact(request, response) {
  const { prompt, params, session } = await provider.interactionDetails(request, response);
  if (prompt.name === "consent") {
    const grant = new provider.Grant({ accountId: session.accountId, clientId: params.client_id });
    grant.addOIDCScope(params.scope);
    await provider.interactionFinished(request, response, { consent: { grantId: await grant.save() } });
  } else if (request.method === "POST") {
    const accountId = new URLSearchParams(await text(request)).get("login");
    await provider.interactionFinished(request, response, { login: { accountId } });
  } else {
    page(response, '<form method="post">Who are you? <input name="login"></form>');
  }
}

const library = provider.callback();
server.on("request", (request, response) => {
  const url = new URL(request.url, issuer);
  if (url.pathname === "/code") {
    page(response, `Code <output>${encodeURIComponent(url.searchParams.get("code"))}</output>`);
  } else if (url.pathname.startsWith("/interaction/")) {
    interact(request, response);
  } else {
    library(request, response);
  }
});
console.log("ready");
