// Drives a stock Firefox over WebDriver BiDi. Playwright's BiDi client sends commands that Firefox ESR does not have.
import { spawn } from "node:child_process"
import { once } from "node:events"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect } from "@playwright/test"
import { enterKey, type Driver } from "./drivers.ts"
import { timeout } from "./timeout.ts"

type Send = <Result>(method: string, params: object) => Promise<Result>

const preferences = `user_pref("app.update.disabledForTesting", true);
user_pref("app.normandy.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("network.dns.disabled", true);
user_pref("network.proxy.type", 0);
`

/** Starts a headless Firefox with an empty profile. */
export async function startFirefox(executable: string): Promise<Driver> {
  const profile = mkdtempSync(join(tmpdir(), "orrery-firefox-"))
  writeFileSync(join(profile, "user.js"), preferences)
  const args = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=0", "about:blank"]
  const firefox = spawn(executable, args, { stdio: ["ignore", "ignore", "pipe"] })
  const exited = once(firefox, "exit")
  const close = async (): Promise<void> => {
    firefox.kill()
    await exited
    rmSync(profile, { recursive: true, maxRetries: 5 })
  }
  try {
    let log = ""
    firefox.stderr.on("data", (text) => (log += String(text)))
    await expect.poll(() => log, { timeout: timeout(90) }).toContain("ws://")
    return { ...(await openSession(await connect(`${/ws:\S+/.exec(log)?.[0]}/session`))), close }
  } catch (error) {
    await close()
    throw error
  }
}

/** The returned function supports one command at a time. */
async function connect(url: string): Promise<Send> {
  const socket = new WebSocket(url)
  await once(socket, "open")
  let id = 0
  return async <Result>(method: string, params: object) => {
    socket.send(JSON.stringify({ id: ++id, method, params }))
    const [{ data }] = (await once(socket, "message", { signal: AbortSignal.timeout(timeout(90)) })) as [
      { data: string },
    ]
    const { type, result } = JSON.parse(data) as { type: string; result: Result }
    if (type !== "success") throw new Error(`${method}: ${data}`)
    return result
  }
}

async function openSession(send: Send): Promise<Omit<Driver, "close">> {
  await send("session.new", { capabilities: {} })
  const { context: tab } = await send<{ context: string }>("browsingContext.create", { type: "tab" })
  let context = tab
  await send("browsingContext.setViewport", { context, viewport: { width: 1440, height: 900 } })
  const evaluate = (expression: string): Promise<{ result: { value: unknown } }> =>
    send("script.evaluate", { expression, target: { context }, awaitPromise: false })
  const perform = (type: string, actions: readonly object[]): Promise<unknown> =>
    send("input.performActions", { context, actions: [{ type, id: type, actions }] })
  return {
    open: (url) => send("browsingContext.navigate", { context: (context = tab), url, wait: "complete" }),
    evaluate: async (expression) => (await evaluate(expression)).result.value,
    async enterFrame(expression) {
      const { result } = await evaluate(`(${expression}).contentWindow`)
      context = (result.value as { context: string }).context
    },
    async click(selector) {
      const find = `document.querySelector(${JSON.stringify(selector)})`
      await evaluate(`${find}.scrollIntoView({ block: "nearest" })`)
      const { result: element } = await evaluate(find)
      await perform("pointer", [
        { type: "pointerMove", x: 0, y: 0, origin: { type: "element", element } },
        { type: "pointerDown", button: 0 },
        { type: "pointerUp", button: 0 },
      ])
    },
    async enter(selector, line) {
      await evaluate(`document.querySelector(${JSON.stringify(selector)}).focus()`)
      const keys = (line + enterKey).split("")
      await perform(
        "key",
        keys.flatMap((value) => ["keyDown", "keyUp"].map((type) => ({ type, value }))),
      )
    },
  }
}
