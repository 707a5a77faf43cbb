import { createStore } from "zustand/vanilla"
import { closeCodes, socketPath } from "../../../worker/protocol/live.ts"
import type { WorkerResponse, EngineHandle, WorkerRequest } from "../../../worker/protocol/protocol.ts"

type CloseReason = keyof typeof closeCodes | "lost"

/** Why the connection to `orrery serve` ended; undefined until it does. */
export const disconnection = createStore<{ readonly reason?: CloseReason }>()(() => ({}))

const reasonOf = (code: number): CloseReason =>
  (Object.keys(closeCodes) as (keyof typeof closeCodes)[]).find((reason) => closeCodes[reason] === code) ?? "lost"

/** The engine of the `orrery serve` process that served this page. */
export function openSocketEngine(): EngineHandle {
  const token = new URLSearchParams(location.hash.slice(1)).get("token") ?? ""
  const socket = new WebSocket(`ws://${location.host}${socketPath}?token=${encodeURIComponent(token)}`)
  const listeners = new Set<(answer: WorkerResponse) => void>()
  const unsent: WorkerRequest[] = []
  let awaitsFrame = false
  const send = (order: WorkerRequest): void => {
    if (socket.readyState === WebSocket.CONNECTING) unsent.push(order)
    else if (socket.readyState === WebSocket.OPEN) socket.send(JSON.stringify(order))
  }
  socket.onopen = () => unsent.splice(0).forEach(send)
  socket.onmessage = ({ data }: MessageEvent<string>) => {
    const answer = JSON.parse(data) as WorkerResponse
    if (answer.type === "frame") awaitsFrame = false
    for (const listener of listeners) listener(answer)
  }
  socket.onclose = ({ code }) => disconnection.setState({ reason: reasonOf(code) })
  return {
    send,
    requestFrame(watch, diagram) {
      if (awaitsFrame) return
      awaitsFrame = true
      send({ type: "frame", watch, diagram })
    },
    listen(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    close: () => socket.close(),
  }
}
