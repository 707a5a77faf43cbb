import { describe, expect, test } from "vitest"
import { instant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { snapshotServer } from "../../dev/testing/snapshot-server.ts"
import type { Request } from "../../machine/command-kit/effects.ts"
import { runAgainst } from "./drive.ts"

const config: JsonObject = {
  "current-context": "here",
  clusters: [
    { name: "one", cluster: { server: "https://one:6443", "certificate-authority-data": "UEVN" } },
    { name: "two", cluster: { server: "https://two/", "insecure-skip-tls-verify": true } },
  ],
  users: [
    { name: "token", user: { token: "t" } },
    { name: "certificate", user: { "client-certificate-data": "Yw==", "client-key-data": "aw==" } },
    { name: "plugin", user: { exec: { command: "aws" } } },
  ],
  contexts: [
    { name: "here", context: { cluster: "one", user: "token" } },
    { name: "there", context: { cluster: "two", user: "certificate", namespace: "shop" } },
    { name: "plugged", context: { cluster: "one", user: "plugin" } },
  ],
}

/** The path, endpoint and credentials of a command's first Pod request, or its error output. */
function sent(words: string, files: Readonly<Record<string, string>> = {}, kubeconfig: JsonObject = config): unknown {
  const requests: Request[] = []
  const store = snapshotServer([])
  const { stderr } = runAgainst(
    {
      argv: ["get", "pods", "web", ...words.split(" ").filter(Boolean)],
      files,
      kubeconfig: JSON.stringify(kubeconfig),
    },
    (request) => {
      requests.push(request)
      return store(request)
    },
    instant(0),
  )
  const last = requests.find(({ path }) => path.includes("/pods"))
  return last
    ? {
        path: last.path,
        ...last.endpoint,
        ...(last.headers["authorization"] ? { as: last.headers["authorization"] } : {}),
      }
    : stderr
}

describe("kubectl's connection settings", () => {
  const path = "/api/v1/namespaces/default/pods/web"

  test("come from the current context, or from --context", () => {
    expect(sent("")).toEqual({ path, server: "https://one:6443", authority: "PEM", as: "Bearer t" })
    expect(sent("--context there")).toEqual({
      path: "/api/v1/namespaces/shop/pods/web",
      server: "https://two",
      insecure: true,
      certificate: { cert: "c", key: "k" },
    })
  })

  test("can be overridden by flags", () => {
    expect(sent("--context=there -n default --user token --token x")).toEqual({
      path,
      server: "https://two",
      insecure: true,
      as: "Bearer x",
    })
    expect(sent("-s https://three:1 --insecure-skip-tls-verify")).toEqual({
      path,
      server: "https://three:1",
      insecure: true,
      as: "Bearer t",
    })
    expect(sent("--cluster two")).toMatchObject({ server: "https://two", as: "Bearer t" })
  })

  test("come from the --kubeconfig file and the files that it refers to", () => {
    const named = {
      ...config,
      clusters: [{ name: "one", cluster: { server: "https://four", "certificate-authority": "ca.crt" } }],
      users: [{ name: "token", user: { tokenFile: "token" } }],
    }
    expect(
      sent("--kubeconfig other", { other: JSON.stringify(named), "ca.crt": "CA", token: "from a file\n" }),
    ).toEqual({ path, server: "https://four", authority: "CA", as: "Bearer from a file" })
  })

  test.each([
    ["", { token: "embedded", tokenFile: "token" }, "file"],
    ["", { token: "embedded", tokenFile: "missing" }, "embedded"],
    ["", { token: "embedded", exec: null, "auth-provider": null }, "embedded"],
    ["--token flag", { tokenFile: "token", exec: { command: "aws" } }, "flag"],
  ])("choose the token with %j and the user %j", (flags, user, token) => {
    const other = JSON.stringify({ ...config, users: [{ name: "token", user }] })
    expect(sent(`--kubeconfig other ${flags}`, { other, token: "file" })).toMatchObject({ as: `Bearer ${token}` })
  })

  test("resolve relative paths against the kubeconfig, and those of flags against the current directory", () => {
    const relative = {
      ...config,
      clusters: [{ name: "one", cluster: { server: "four:6443", "certificate-authority": "ca" } }],
      users: [{ name: "token", user: { tokenFile: "token", "client-certificate": "crt", "client-key": "key" } }],
    }
    const files = {
      "a/config": JSON.stringify(relative),
      "a/ca": "CA",
      "a/token": "T",
      "a/crt": "C",
      "a/key": "K",
      ca: "other",
    }
    expect(sent("--kubeconfig a/config", files)).toEqual({
      path,
      server: "https://four:6443",
      authority: "CA",
      certificate: { cert: "C", key: "K" },
      as: "Bearer T",
    })
    expect(sent("--kubeconfig a/config --certificate-authority ca", files)).toMatchObject({ authority: "other" })
  })

  test.each(["proxy-url", "tls-server-name"])("reject %s by name", (field) => {
    const clusters = [{ name: "one", cluster: { server: "https://one", [field]: "other" } }]
    expect(sent("", {}, { ...config, clusters })).toContain(`"${field}" is not supported`)
  })

  test("default to localhost", () => {
    expect(sent("", {}, {})).toEqual({ path, server: "http://localhost:8080" })
  })

  test.each([
    ["--context nowhere", "Error in configuration: context was not found for specified context: nowhere\n"],
    ["--cluster nowhere", 'error: no server found for cluster "nowhere"\n'],
    ["--user nobody", 'error: auth info "nobody" does not exist\n'],
    ["--kubeconfig nofile", "error: stat nofile: no such file or directory\n"],
    ["--context plugged", 'error: authentication with "exec" is not simulated: use a token or a client certificate\n'],
  ])("reject %s", (words, stderr) => {
    expect(sent(words)).toBe(stderr)
  })
})
