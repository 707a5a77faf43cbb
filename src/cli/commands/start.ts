import { createServer } from "node:http"
import type { Command } from "../command.ts"
import { reportingErrors } from "../errors.ts"
import { parseFlags } from "../flags.ts"
import { buildInBackground } from "../site/background-build.ts"
import { builtSite, isClone } from "../site/built-site.ts"
import { GrowingSite } from "../site/growing-site.ts"
import {
  closeOnSignal,
  listen,
  listenFlags,
  listenOptions,
  withOptionalHost,
  type ListenOptions,
} from "../site/listen.ts"

/** Browsers store clusters and progress per origin, so changing this would hide users' saved work. */
const defaultPort = 4173

/** `orrery start`, or just `orrery`. */
export const startCommand: Command = {
  name: "start",
  summary: "Serve the sandbox and lessons for a browser (the default command)",
  help: `Usage: orrery [start] [--port PORT] [--host [ADDRESS]]

  --port PORT       Port to listen on; 0 picks a free one (default: ${defaultPort}, or the next free port)
  --host [ADDRESS]  Address to listen on (default: localhost). Without a value, listen on all
                    addresses, so that other computers on your network can connect
  --strictPort      Fail if the default port is in use

Every browser runs its own cluster. The server only serves static files.`,
  run: (args) => reportingErrors("start", () => start(readOptions(args))),
}

async function start(options: ListenOptions): Promise<number> {
  const site = new GrowingSite()
  if (!isClone) {
    site.add(builtSite())
    site.end("built")
  }
  const server = createServer(site.handle)
  const [local = "", ...network] = await listen(server, options)
  const closed = closeOnSignal(server)
  console.log(`Orrery is running at ${local}`)
  for (const url of network) console.log(`On your network:     ${url}`)
  console.log("Press Ctrl-C to stop.")
  const stop = new AbortController()
  try {
    if (isClone) await Promise.race([buildInBackground(site, local, stop.signal), closed])
    return await closed
  } finally {
    stop.abort()
    server.close()
    // Let waiting responses send the failure page before closing.
    setImmediate(() => server.closeAllConnections())
  }
}

function readOptions(args: readonly string[]): ListenOptions {
  const { values } = parseFlags({
    args: withOptionalHost(args),
    options: { ...listenFlags, strictPort: { type: "boolean", default: false } },
  })
  const options = listenOptions(values, defaultPort)
  return { ...options, strictPort: options.strictPort || values.strictPort }
}
