// Finds a Chromium for the browser tests, and installs one if there is none.
import { execFileSync } from "node:child_process"
import { accessSync, constants } from "node:fs"
import { delimiter, join } from "node:path"
import { chromium } from "playwright"

// The headless shell comes first: it draws no browser window, which saves seconds in every test.
const commands = [
  "chromium-headless-shell",
  "google-chrome-stable",
  "google-chrome",
  "chromium",
  "chromium-browser",
  "chrome",
]
const applications = [
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "C:/Program Files/Google/Chrome/Application/chrome.exe",
]

/**
 * The path of a working Chrome or Chromium: `CHROME_PATH`, an installed one, Playwright's, or the distribution's.
 * Stored in `CHROME_PATH`, which test workers inherit. Throws with one line that says what to install.
 */
export function findBrowser(): string {
  const path = installed() ?? downloaded() ?? packaged()
  if (!path) throw new Error("No browser for the tests: install Chrome or Chromium, or set CHROME_PATH to one.")
  process.env["CHROME_PATH"] = path
  return path
}

/** The storage state of a browser that has visited before. A first visit opens the introductory lesson instead. */
export const returningVisitor = (origin: string) => ({
  cookies: [],
  origins: [
    {
      origin,
      localStorage: ["orrery.been-here", "orrery.eviction-notice-shown"].map((name) => ({ name, value: "yes" })),
    },
  ],
})

/** Playwright's global setup. */
export default function setUp(): void {
  findBrowser()
}

function installed(): string | undefined {
  const given = process.env["CHROME_PATH"]
  if (given) {
    if (starts(given)) return given
    throw new Error(`CHROME_PATH is ${given}, which does not start: correct it or unset it.`)
  }
  const folders = (process.env["PATH"] ?? "").split(delimiter)
  return [...commands.flatMap((name) => folders.map((folder) => join(folder, name))), ...applications].find(starts)
}

function downloaded(): string | undefined {
  const path = chromium.executablePath()
  if (starts(path)) return path
  const connectionTimeoutMillis = "10000"
  run(process.execPath, ["node_modules/playwright/cli.js", "install", "chromium"], {
    PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: connectionTimeoutMillis,
  })
  return starts(path) ? path : undefined
}

function packaged(): string | undefined {
  if (process.getuid?.() !== 0) return undefined
  run("apt-get", ["update"])
  run("apt-get", ["install", "--yes", "--no-install-recommends", "chromium"], { DEBIAN_FRONTEND: "noninteractive" })
  return starts("/usr/bin/chromium") ? "/usr/bin/chromium" : undefined
}

/** Runs the browser, because an executable that exists may still lack its shared libraries. */
function starts(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    // On Windows, --version opens a window instead of exiting.
    if (process.platform !== "win32") execFileSync(path, ["--version"], { stdio: "ignore", timeout: 30_000 })
    return true
  } catch {
    return false
  }
}

/** Runs an install command and ignores a failure: the caller checks whether the browser starts. */
function run(command: string, commandArguments: string[], environment: Record<string, string> = {}): void {
  console.error(`Looking for a browser: ${command} ${commandArguments.join(" ")}`)
  try {
    // Progress goes to stderr, so that stdout holds only the test results.
    execFileSync(command, commandArguments, {
      stdio: ["ignore", 2, 2],
      timeout: 300_000,
      env: { ...process.env, ...environment },
    })
  } catch {
    console.error(`${command} failed.`)
  }
}
