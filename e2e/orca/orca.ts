// Runs the Orca screen reader and Chromium on a display and a session bus of their own.
import { execFileSync, spawn, spawnSync, type ChildProcess } from "node:child_process"
import { once } from "node:events"
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { Readable } from "node:stream"
import { chromium, expect, type Browser, type Page } from "@playwright/test"

const busLauncher = "/usr/libexec/at-spi-bus-launcher"
const programs = ["orca", "Xvfb", "dbus-daemon", "openbox", "xdotool", "chromium", busLauncher]

const pathOf = (program: string): string => spawnSync("which", [program], { encoding: "utf8" }).stdout?.trim() ?? ""

export const missingPrograms = (): readonly string[] => programs.filter((program) => pathOf(program) === "")

export class Orca {
  readonly #home = mkdtempSync(join(tmpdir(), "orrery-orca-"))
  readonly #utterances = join(this.#home, "utterances")
  readonly logPath = join(this.#home, "log")
  readonly #children: ChildProcess[] = []
  readonly #env: Record<string, string> = {
    PATH: process.env["PATH"] ?? "",
    HOME: this.#home,
    XDG_RUNTIME_DIR: this.#home,
    LANG: "C.UTF-8",
    GSETTINGS_BACKEND: "memory",
    ACCESSIBILITY_ENABLED: "1",
    ORCA_UTTERANCES: this.#utterances,
    ORCA_LOG: this.logPath,
  }
  #browser: Browser | undefined
  #checkedCount = 0

  async start(baseURL: string): Promise<Page> {
    const settings = join(this.#home, ".local/share/orca")
    mkdirSync(settings, { recursive: true })
    cpSync(join(import.meta.dirname, "orca-customizations.py"), join(settings, "orca-customizations.py"))
    writeFileSync(this.#utterances, "")
    const display = await this.#serve("Xvfb", "-displayfd", "1", "-screen", "0", "1440x1000x24", "-nolisten", "tcp")
    this.#env["DISPLAY"] = `:${display}`
    const address = `--address=unix:path=${this.#home}/bus`
    const bus = await this.#serve("dbus-daemon", "--session", "--nofork", address, "--print-address")
    this.#env["DBUS_SESSION_BUS_ADDRESS"] = this.#env["DBUS_SYSTEM_BUS_ADDRESS"] = bus
    this.#launch(busLauncher, "--launch-immediately", "--a11y=1", "--screen-reader=1")
    this.#launch("openbox")
    this.#launch("orca", "--disable", "braille")
    await this.expectSpeech(/Screen reader on/)
    this.#browser = await chromium.launch({
      executablePath: pathOf("chromium"),
      headless: false,
      env: this.#env,
      args: ["--force-renderer-accessibility", "--disable-gpu"],
    })
    return this.#browser.newPage({ baseURL, viewport: { width: 1366, height: 800 }, serviceWorkers: "block" })
  }

  /** Presses keys on the display, by xdotool's names. Orca does not see the keys that Playwright sends. */
  press(...keys: readonly string[]): void {
    execFileSync("xdotool", ["key", "--delay", "150", ...keys], { env: this.#env })
  }

  type(text: string): void {
    execFileSync("xdotool", ["type", "--delay", "60", "--", text], { env: this.#env })
  }

  /** Everything that Orca has said. */
  spoken(): readonly string[] {
    return readFileSync(this.#utterances, "utf8")
      .split("\n")
      .flatMap((line) => /^SPEECH OUTPUT: '(.*?)'\s*(voice=|[[{]|None|$)/.exec(line)?.[1] ?? [])
  }

  /** Waits for these texts, in any order, in what Orca has said since the last call. */
  async expectSpeech(...patterns: readonly RegExp[]): Promise<void> {
    for (const pattern of patterns)
      await expect.poll(() => this.spoken().slice(this.#checkedCount).join(" "), { timeout: 60_000 }).toMatch(pattern)
    this.#checkedCount = this.spoken().length
  }

  async stop(): Promise<void> {
    await this.#browser?.close()
    for (const child of this.#children.toReversed()) {
      if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) continue
      const exit = once(child, "exit")
      process.kill(-child.pid, "SIGKILL")
      await exit
    }
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 3 })
  }

  #launch(program: string, ...options: readonly string[]): ChildProcess {
    const child = spawn(program, options, { env: this.#env, detached: true, stdio: ["ignore", "pipe", "ignore"] })
    this.#children.push(child)
    return child
  }

  /** Starts a server, and returns the address that it prints. */
  async #serve(program: string, ...options: readonly string[]): Promise<string> {
    const [printed] = (await once(this.#launch(program, ...options).stdout as Readable, "data")) as [Buffer]
    return printed.toString().trim()
  }
}
