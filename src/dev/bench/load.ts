import { Agent, request } from "node:https"
import type { JsonObject } from "../../core/base/json.ts"

/** The connection details of an API server under load. */
export interface Target {
  readonly port: number
  readonly token: string
  readonly agent: Agent
}

/**
 * A pool of keep-alive connections. Certificates are not verified, because the benchmark started both servers itself.
 */
export const connections = (count: number): Agent =>
  new Agent({ keepAlive: true, maxSockets: count, rejectUnauthorized: false })

/** Sends one request and returns the size of the response in bytes. Rejects unless the status is a success. */
export function sendRequest(
  { port, token, agent }: Target,
  method: string,
  path: string,
  body?: JsonObject,
): Promise<number> {
  const bytes = body === undefined ? undefined : Buffer.from(JSON.stringify(body))
  const headers = {
    authorization: `Bearer ${token}`,
    accept: "application/json",
    ...(bytes ? { "content-type": "application/json", "content-length": bytes.length } : {}),
  }
  return new Promise((resolve, reject) => {
    const sent = request({ host: "127.0.0.1", port, agent, method, path, headers }, (response) => {
      let length = 0
      response.on("data", (chunk: Buffer) => (length += chunk.length))
      response.on("end", () =>
        (response.statusCode ?? 500) < 300
          ? resolve(length)
          : reject(new Error(`${method} ${path}: ${response.statusCode}`)),
      )
      response.on("error", reject)
    })
    sent.on("error", reject)
    sent.end(bytes)
  })
}

/** Runs `work` in a loop from `clients` concurrent clients. Returns the completions per second. */
export async function rateOf(clients: number, seconds: number, work: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  const end = start + seconds * 1_000
  let done = 0
  const client = async (): Promise<void> => {
    while (performance.now() < end) {
      await work()
      done++
    }
  }
  await Promise.all(Array.from({ length: clients }, client))
  return (done * 1_000) / (performance.now() - start)
}

/** A Pod like those of a typical Deployment. */
export function podNamed(name: string): JsonObject {
  const resources = { requests: { cpu: "10m", memory: "16Mi" }, limits: { cpu: "100m", memory: "64Mi" } }
  const readinessProbe = { httpGet: { path: "/", port: 80 }, periodSeconds: 10 }
  const container = {
    name: "web",
    image: "nginx:1.27",
    ports: [{ containerPort: 80 }],
    env: [{ name: "COLOUR", value: "blue" }],
    resources,
    readinessProbe,
  }
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, labels: { app: "web", tier: "front" }, annotations: { note: "one of many" } },
    spec: { containers: [container] },
  }
}
