// Why kubectl has reached no API server.
import type { FailedDial } from "../../../machine/net/packet-tap.ts"
import { alone, fact, pair, scopeCard } from "../../diagnosis/evidence.ts"
import { isForeignServer, publishedServer } from "../../diagnosis/facts/server-address.ts"
import type { ClusterSnapshot, MachineState, ProcessState } from "../../diagnosis/facts/snapshot.ts"
import { words, wordsOf } from "../../diagnosis/phrases.ts"
import { machineFails } from "../../diagnosis/rules/node/node-not-ready.ts"
import type { Gate, Track } from "../contract.ts"
import { unreached } from "../tracks.ts"

type Failure = Omit<FailedDial, "payload">
type Finding = Pick<Gate, "sentences" | "evidence">

const kubeconfig = { kind: "kubeconfig", name: "" }
const command = "kubectl config view --minify"

export function unsentTrack(request: Failure & { readonly id: string }, snapshot: ClusterSnapshot): Track {
  const { id, server, error } = request
  const word = error.code === "tls" ? "TLS" : words(error.code === "refused" ? "refused" : "no-answer")
  const finding = wrongAddress(request, snapshot) ?? stoppedServer(request, snapshot) ?? quotedError(request)
  const later = (["authentication", "authorization", "etcd"] as const).map(unreached)
  return {
    id,
    subject: "api",
    label: server,
    gates: [{ name: "connection", state: "stopped", word, ...finding }, ...later],
  }
}

const quotedError = ({ server, error }: Failure): Finding => ({
  sentences: [words("no-connection", { server, context: error.code === "tls" ? "tls" : "" })],
  evidence: {
    cards: [kubeconfig],
    rows: [alone(fact("server", server)), alone(fact(words("error"), error.message), true)],
    command,
  },
})

function wrongAddress({ server, error }: Failure, snapshot: ClusterSnapshot): Finding | undefined {
  if (error.code === "tls" || !isForeignServer(server, snapshot)) return undefined
  const address = publishedServer(snapshot)
  const isDefault = server.endsWith(":8080")
  const own = fact("server", isDefault ? undefined : server)
  return {
    sentences: [isDefault ? words("no-kubeconfig") : words("no-connection", { server, context: "elsewhere" })],
    evidence: {
      cards: [kubeconfig, scopeCard()],
      rows: [pair(own, fact(words("api-server-at"), address), false)],
      command,
    },
  }
}

function stoppedServer({ server }: Failure, { machines }: ClusterSnapshot): Finding | undefined {
  const serverOn = ({ processes }: MachineState): ProcessState | undefined =>
    processes.find(({ name }) => name === "kube-apiserver")
  const isRunning = machines.some((machine) => machine.condition === "up" && serverOn(machine)?.condition === "running")
  const machine = machines.find(serverOn) ?? machines.find(({ name }) => name.startsWith("control-plane"))
  if (isRunning || !machine) return undefined
  const { name, condition } = machine
  if (condition !== "up")
    return {
      sentences: [
        words("no-connection", { server }),
        wordsOf(machineFails({ host: name, context: condition }, `hosts/${name}`)),
      ],
    }
  const { condition: state = "stopped", error } = serverOn(machine) ?? {}
  return {
    sentences: [words("no-connection", { server, context: "down" })],
    evidence: {
      cards: [{ kind: "kube-apiserver", name }],
      rows: [
        alone(fact(words("state"), words("process", { context: state })), true),
        ...(error ? [alone(fact(words("last-log"), error), true)] : []),
      ],
      command: `ssh ${name} crictl ps -a --name kube-apiserver`,
    },
  }
}
