import { startOrrery, startReference, type RunningServer } from "../api-servers.ts"
import type { Bench } from "../bench.ts"
import { sendRequest, podNamed, rateOf } from "../load.ts"

type Figure = "get" | "list" | "create"
type Figures = Record<Figure, number>

const clients = 20
const seconds = 3
const rounds = 2
const listed = 1_000

/**
 * Runs the same load in turn against `orrery serve` and, if it is built, a real kube-apiserver (the reference). Each
 * server's figure is the better of two rounds, so that warm-up does not distort the comparison.
 */
async function measure(): Promise<{ readonly own: Figures; readonly reference: Figures | undefined }> {
  const [own, reference] = [await startOrrery(clients), await startReference(clients)]
  try {
    const servers = reference ? [own, reference] : [own]
    for (const server of servers) await fill(server)
    const best = new Map<RunningServer, Figures>(servers.map((server) => [server, { get: 0, list: 0, create: 0 }]))
    for (let round = 0; round < rounds; round++) {
      for (const figure of ["get", "list", "create"] as const) {
        for (const server of servers) {
          const figures = best.get(server) as Figures
          figures[figure] = Math.max(figures[figure], await rateOf(clients, seconds, () => requests[figure](server)))
        }
      }
    }
    return { own: best.get(own) as Figures, reference: reference && best.get(reference) }
  } finally {
    own.stop()
    reference?.stop()
  }
}

const pods = (namespace: string): string => `/api/v1/namespaces/${namespace}/pods`
let counter = 0

const requests: Readonly<Record<Figure, (server: RunningServer) => Promise<unknown>>> = {
  get: (server) => sendRequest(server, "GET", `${pods("listed")}/web-${counter++ % listed}`),
  list: (server) => sendRequest(server, "GET", pods("listed")),
  create: (server) => sendRequest(server, "POST", pods("made"), podNamed(`web-${counter++}`)),
}

/** Creates a namespace filled with Pods to read, and an empty one to create Pods in. */
async function fill(server: RunningServer): Promise<void> {
  for (const namespace of ["listed", "made"]) {
    await sendRequest(server, "POST", "/api/v1/namespaces", { metadata: { name: namespace } })
    await sendRequest(server, "POST", `/api/v1/namespaces/${namespace}/serviceaccounts`, {
      metadata: { name: "default" },
    })
  }
  let next = 0
  const createPods = async (): Promise<void> => {
    while (next < listed) await sendRequest(server, "POST", pods("listed"), podNamed(`web-${next++}`))
  }
  await Promise.all(Array.from({ length: clients }, createPods))
}

let measured: ReturnType<typeof measure> | undefined

function bench(figure: Figure, title: string): Bench {
  return {
    id: `serve-${figure}`,
    title,
    unit: "requests/s",
    async run() {
      const { own, reference } = await (measured ??= measure())
      return {
        value: own[figure],
        ...(reference ? { aim: { atLeast: reference[figure] }, beside: { "kube-apiserver": reference[figure] } } : {}),
      }
    },
  }
}

/** The request throughput of `orrery serve`. The target is that of the real kube-apiserver, if it is built. */
export const serve: readonly Bench[] = [
  bench("get", "serve: get a Pod, 20 clients"),
  bench("list", "serve: list 1,000 Pods, 20 clients"),
  bench("create", "serve: create a Pod, 20 clients"),
]
