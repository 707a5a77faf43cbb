import type { EngineHandle, WorkerResponse } from "../../../worker/protocol/protocol.ts"

type Engine = Pick<EngineHandle, "send" | "listen">

/** An engine that is opened by its first request. */
export function lazyEngine(open: () => Engine | Promise<Engine>): Engine {
  const listeners = new Set<(response: WorkerResponse) => void>()
  let opening: Promise<Engine> | undefined
  async function connect(): Promise<Engine> {
    const engine = await open()
    engine.listen((response) => {
      for (const listener of listeners) listener(response)
    })
    return engine
  }
  return {
    send(request) {
      opening ??= connect()
      void opening.then((engine) => engine.send(request))
    },
    listen(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}
