import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { gzipSync } from "node:zlib"
import { afterAll, beforeAll, describe, expect, test } from "vitest"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { discoveryOf } from "../../kubernetes/apiserver/discovery/discovery.ts"
import { decodeText } from "../../core/base/decode-text.ts"
import { manifestProblems } from "../manifests.ts"
import { runKubectl } from "./run.ts"

const seen: { readonly method: string; readonly url: string; readonly authorization: string; readonly body: string }[] =
  []
const folder = mkdtempSync(join(tmpdir(), "orrery-kubectl-"))
let server: Server

const web = {
  kind: "ConfigMap",
  apiVersion: "v1",
  metadata: { name: "web", namespace: "default", uid: "u" },
  data: { a: "b" },
}

/** A mock API server for ConfigMaps, with gzip-compressed responses. */
function serve(request: IncomingMessage, response: ServerResponse): void {
  let body = ""
  request.on("data", (chunk: Buffer) => (body += chunk.toString()))
  request.on("end", () => {
    const { method = "", url = "", headers } = request
    seen.push({ method, url, authorization: headers.authorization ?? "", body })
    const types = discoveryOf(builtinRegistry).aggregated.get(url)
    if (types) return void response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(types))
    if (url === "/web.json") return void response.writeHead(200).end(JSON.stringify(web))
    if (url.includes("watch=true"))
      return void response
        .writeHead(200, { "content-type": "application/json" })
        .end(
          `${JSON.stringify({ type: "ADDED", object: { ...web, metadata: { ...web.metadata, name: "new" } } })}\n<html>\n`,
        )
    const found = url.includes("/configmaps/web") || method === "POST"
    const result = found
      ? web
      : {
          kind: "Status",
          apiVersion: "v1",
          status: "Failure",
          reason: "NotFound",
          code: 404,
          message: 'configmaps "other" not found',
        }
    response
      .writeHead(found ? 200 : 404, { "content-type": "application/json", "content-encoding": "gzip" })
      .end(gzipSync(JSON.stringify(result)))
  })
}

/** Runs a command in the test folder. Returns its output and exit code. */
async function run(command: string, stdin = "", variables: Readonly<Record<string, string>> = {}): Promise<string> {
  let output = ""
  const put = (text: string): void => void (output += text)
  const exit = await runKubectl(command.split(" "), {
    out: put,
    err: put,
    stdin: () => Promise.resolve(stdin),
    variables: { OS: process.env["OS"] ?? "", HOME: folder, ...variables },
    folder,
  })
  return `${output}exit ${exit}`
}

describe("kubectl over real connections", () => {
  beforeAll(async () => {
    server = createServer(serve)
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))
    const { port } = server.address() as AddressInfo
    writeFileSync(
      join(folder, "config"),
      JSON.stringify({
        "current-context": "a",
        clusters: [{ name: "a", cluster: { server: `http://127.0.0.1:${port}` } }],
        users: [{ name: "a", user: { token: "t" } }],
        contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
      }),
    )
  })
  afterAll(() => {
    server.closeAllConnections()
    server.close()
    rmSync(folder, { recursive: true, force: true })
  })

  test("connects to an IPv6 address", async () => {
    // This is 127.0.0.1, so the machine needs no IPv6 interface.
    const url = `http://[::ffff:7f00:1]:${(server.address() as AddressInfo).port}`
    expect(await run(`get cm web -o name --kubeconfig config -s ${url}`)).toBe("configmap/web\nexit 0")
  })

  test("refuses to bypass a proxy", async () => {
    // The mock server again: only the usual spellings of a loopback address are exempt from a proxy.
    const url = `http://[::ffff:7f00:1]:${(server.address() as AddressInfo).port}`
    const output = await run(`get cm web --kubeconfig config -s ${url}`, "", { HTTP_PROXY: url })
    expect(output).toMatch(/the proxy in HTTP_PROXY is not supported[^]*exit 1$/)
  })

  test("sends no token over HTTP, reads compressed responses, and prints what kubectl prints", async () => {
    expect(await run("get cm web -o name --kubeconfig config")).toBe("configmap/web\nexit 0")
    expect(seen.at(-1)).toMatchObject({
      method: "GET",
      url: "/api/v1/namespaces/default/configmaps/web",
      authorization: "",
    })
    expect(await run("get cm other", "", { KUBECONFIG: join(folder, "config") })).toBe(
      'Error from server (NotFound): configmaps "other" not found\nexit 1',
    )
  })

  test("reads files and standard input", async () => {
    writeFileSync(join(folder, "web.yaml"), "kind: ConfigMap\napiVersion: v1\nmetadata: {name: web}\n")
    expect(await run("create -f web.yaml --kubeconfig config")).toBe("configmap/web created\nexit 0")
    expect(await run("create -f - --kubeconfig config", readFileSync(join(folder, "web.yaml"), "utf8"))).toBe(
      "configmap/web created\nexit 0",
    )
    expect(JSON.parse(seen.at(-1)?.body ?? "")).toMatchObject({
      kind: "ConfigMap",
      metadata: { name: "web", namespace: "default" },
    })
  })

  const inputs = fileURLToPath(new URL("../../../e2e/inputs/", import.meta.url))
  test.each(readdirSync(inputs).filter((name) => /\.(yaml|json)$/.test(name)))(
    "reads %s as kubectl does",
    async (name) => {
      const bytes = readFileSync(inputs + name)
      writeFileSync(join(folder, name), bytes)
      expect(await run(`create --dry-run=client -o json -f ${name} --kubeconfig config`)).toBe(
        `${readFileSync(`${inputs}${name}.expected`, "utf8")}exit 0`,
      )
      expect(manifestProblems(name, decodeText(bytes))).toEqual([])
    },
  )

  test("skips macOS metadata files in a directory", async () => {
    mkdirSync(join(folder, "mac"))
    writeFileSync(join(folder, "mac", "web.json"), JSON.stringify(web))
    writeFileSync(join(folder, "mac", "._web.json"), Buffer.from([0, 5, 22, 7]))
    expect(await run("create -f mac --kubeconfig config")).toBe("configmap/web created\nexit 0")
  })

  test("keeps the exact bytes of --from-file", async () => {
    writeFileSync(join(folder, "wide"), Buffer.from("\ufeffa", "utf16le"))
    writeFileSync(join(folder, "bom"), "\ufeffa")
    await run("create secret generic s --from-file=wide,bom --kubeconfig config")
    expect(JSON.parse(seen.at(-1)?.body ?? "")).toMatchObject({ data: { wide: "//5hAA==", bom: "77u/YQ==" } })
    await run("create configmap c --from-file=wide,bom --kubeconfig config")
    expect(JSON.parse(seen.at(-1)?.body ?? "")).toMatchObject({
      binaryData: { wide: "//5hAA==" },
      data: { bom: "\ufeffa" },
    })
  })

  test("finds kubeconfigs by the conventions of Windows", async () => {
    const windows = { OS: "Windows_NT", HOME: "", USERPROFILE: join(folder, "profile") }
    expect(await run("config current-context", "", { ...windows, KUBECONFIG: "C:\\none;config" })).toBe("a\nexit 0")
    mkdirSync(join(windows.USERPROFILE, ".kube"), { recursive: true })
    writeFileSync(
      join(windows.USERPROFILE, ".kube", "config"),
      Buffer.from("\ufeffcurrent-context: b\r\n", "utf16le").swap16(),
    )
    expect(await run("config current-context", "", windows)).toBe("b\nexit 0")
  })

  test("stores a certificate path so that a kubeconfig in another directory finds it", async () => {
    writeFileSync(join(folder, "ca.crt"), "PEM")
    await run("config set-cluster c --certificate-authority=ca.crt --kubeconfig team/config")
    expect(await run("config view --flatten --kubeconfig team/config")).toContain("certificate-authority-data: UEVN")
  })

  test("reads manifests from URLs, and reports a failed download", async () => {
    const { port } = server.address() as AddressInfo
    expect(await run(`create -f http://127.0.0.1:${port}/web.json --kubeconfig config`)).toBe(
      "configmap/web created\nexit 0",
    )
    expect(await run(`create -f http://127.0.0.1:${port}/other --kubeconfig config`)).toBe(
      `error: unable to read URL "http://127.0.0.1:${port}/other", server reported 404 Not Found, status code=404\nexit 1`,
    )
  })

  test("ends a watch whose stream contains something other than events", async () => {
    expect(await run("get cm web -o name -w --kubeconfig config")).toBe("configmap/web\nconfigmap/new\nexit 0")
  })

  test("reports an invalid server URL", async () => {
    expect(await run("get cm web -s http://[")).toMatch(/parse "http:\/\/\[": invalid URL\nexit 1$/)
  })

  test("reports an unreachable server", async () => {
    expect(await run("get cm web -s http://127.0.0.1:1")).toBe(
      "The connection to the server 127.0.0.1:1 was refused - did you specify the right host or port?\nexit 1",
    )
    expect(await run("get cm web -s http://nowhere.invalid:1")).toMatch(
      /^Unable to connect to the server: dial tcp: lookup nowhere\.invalid.*: no such host\nexit 1$/,
    )
    expect(await run("get cm web --kubeconfig nofile")).toBe("error: stat nofile: no such file or directory\nexit 1")
  })
})
