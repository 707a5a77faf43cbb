import { spawn, type ChildProcess } from "node:child_process"
import { generateKeyPairSync } from "node:crypto"
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { createServer, type AddressInfo } from "node:net"
import { homedir, tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { sendRequest, connections, type Target } from "./load.ts"

/** An API server running in a child process. */
export interface RunningServer extends Target {
  stop(): void
}

/**
 * Starts `orrery serve` as a bare API server. It runs at maximum speed, so that requests are limited by the computer's
 * speed and not by simulated latency.
 */
export async function startOrrery(clients: number): Promise<RunningServer> {
  const folder = mkdtempSync(join(tmpdir(), "bench-orrery-"))
  const kubeconfig = join(folder, "kubeconfig")
  const orrery = fileURLToPath(new URL("../../cli/orrery.js", import.meta.url))
  const child = spawn(
    process.execPath,
    [
      orrery,
      "serve",
      "--port",
      "0",
      "--nodes",
      "0",
      "--without",
      "scheduler,controllers",
      "--speed",
      "max",
      "--kubeconfig",
      kubeconfig,
    ],
    { stdio: "ignore" },
  )
  const stop = stopper([child], folder)
  await until(() => existsSync(kubeconfig), stop)
  const port = Number(/https:\/\/127\.0\.0\.1:(\d+)/.exec(readFileSync(kubeconfig, "utf8"))?.[1])
  return { port, token: "admin-token", agent: connections(clients), stop }
}

const reference =
  process.env["ORRERY_REFERENCE_BIN"] ??
  join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "orrery-reference/bin")

/**
 * Starts a real etcd and kube-apiserver (the reference that Orrery is compared with); undefined if their binaries are
 * not built. etcd runs without fsync, as it does in the project's other comparisons with the reference.
 */
export async function startReference(clients: number): Promise<RunningServer | undefined> {
  if (!existsSync(join(reference, "kube-apiserver"))) return undefined
  const folder = mkdtempSync(join(tmpdir(), "bench-reference-"))
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  }
  const [client, peer, port] = [await freePort(), await freePort(), await freePort()]
  const { publicKey, privateKey } = generateKeyPairSync("rsa", {
    modulusLength: 2_048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  })
  const urlOf = (number: number): string => `http://127.0.0.1:${number}`
  const run = (program: string, ...flags: readonly string[]): ChildProcess =>
    spawn(join(reference, program), flags, { stdio: "ignore" })
  const etcd = run(
    "etcd",
    "--data-dir",
    join(folder, "etcd"),
    "--unsafe-no-fsync",
    "--listen-client-urls",
    urlOf(client),
    "--advertise-client-urls",
    urlOf(client),
    "--listen-peer-urls",
    urlOf(peer),
    "--initial-advertise-peer-urls",
    urlOf(peer),
    "--initial-cluster",
    `default=${urlOf(peer)}`,
  )
  const server = run(
    "kube-apiserver",
    `--etcd-servers=${urlOf(client)}`,
    "--bind-address=127.0.0.1",
    `--secure-port=${port}`,
    "--advertise-address=10.0.0.10",
    `--cert-dir=${join(folder, "certificates")}`,
    "--service-cluster-ip-range=10.96.0.0/12",
    `--token-auth-file=${file("tokens.csv", "admin-token,admin,admin,system:masters\n")}`,
    `--service-account-key-file=${file("sa.pub", publicKey)}`,
    `--service-account-signing-key-file=${file("sa.key", privateKey)}`,
    "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
    "--authorization-mode=Node,RBAC",
  )
  const stop = stopper([server, etcd], folder)
  const running: RunningServer = { port, token: "admin-token", agent: connections(clients), stop }
  let ready = false
  await until(() => {
    void sendRequest(running, "GET", "/readyz").then(
      () => (ready = true),
      () => {},
    )
    return ready
  }, stop)
  return running
}

function stopper(children: readonly ChildProcess[], folder: string): () => void {
  const stop = (): void => {
    for (const child of children) child.kill("SIGKILL")
    rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 })
  }
  process.once("exit", stop)
  return () => {
    process.removeListener("exit", stop)
    stop()
  }
}

async function until(holds: () => boolean, onTimeout: () => void): Promise<void> {
  const end = Date.now() + 60_000
  while (!holds()) {
    if (Date.now() > end) {
      onTimeout()
      throw new Error("an API server is not ready after a minute")
    }
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
}

async function freePort(): Promise<number> {
  const server = createServer()
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))
  const { port } = server.address() as AddressInfo
  await new Promise((resolve) => server.close(resolve))
  return port
}
