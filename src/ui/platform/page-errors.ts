// Shows the errors that nothing catches. It uses neither React nor the translator, because either may be what failed.
import { failure, late } from "../../messages/page.ts"
import { isDownloadFailure, isHarmless } from "./error-kinds.ts"

const english = {
  "late>next": late.next,
  "failure>exception": failure.exception,
  "failure>dismiss": failure.dismiss,
} as const

type Translate = (key: keyof typeof english) => string

let translate: Translate = (key) => english[key]

/** Until this is called, the messages are English. */
export function translatePageErrors(translator: Translate): void {
  translate = translator
}

/** What the user should know about an error. It is shown above the error's own text. */
export const adviceFor = (error: unknown): string =>
  translate(isDownloadFailure(error) ? "late>next" : "failure>exception")

/** An error that repeats faster than this, as it can on every frame, counts once, so that it stays dismissed. */
const repeatMillis = 2_000

let latest = { text: "", at: 0 }
let notice: HTMLElement | undefined

/** Each entry point calls this first. To show an error that you have caught, pass it to `reportError`. */
export function showUncaughtErrors(): void {
  addEventListener("error", ({ error, filename }) => show(error, filename))
  addEventListener("unhandledrejection", ({ reason }) => show(reason))
}

/** For optional code: the page does without it if it cannot be downloaded, but an exception in it is still shown. */
export function reportUnlessDownload(error: unknown): void {
  if (!isDownloadFailure(error)) reportError(error)
}

function show(error: unknown, file?: string): void {
  // In a browser that is too old, browser-check.js has replaced the root with a better explanation.
  if (isHarmless(error, file) || !document.getElementById("root")) return
  const previous = latest
  latest = { text: String(error), at: performance.now() }
  if (latest.text === previous.text && latest.at - previous.at < repeatMillis) return
  notice?.remove()
  notice = noticeOf(adviceFor(error), latest.text)
  document.body.append(notice)
}

function noticeOf(advice: string, text: string): HTMLElement {
  const box = create(
    "div",
    "floating pointer-events-auto fixed inset-x-3 top-14 z-60 mx-auto grid w-fit max-w-md justify-items-start gap-1.5 px-4 py-3",
  )
  box.role = "alert"
  box.dataset["testid"] = "page-error"
  const code = create("code", "line-clamp-4 wrap-anywhere text-muted", text)
  code.translate = false
  const dismiss = create(
    "button",
    "min-h-7 rounded-card border border-line px-2.5 font-medium hover:bg-hover",
    translate("failure>dismiss"),
  )
  dismiss.addEventListener("click", () => box.remove())
  box.append(create("p", "", advice), code, dismiss)
  return box
}

const create = (tag: string, className: string, textContent = ""): HTMLElement =>
  Object.assign(document.createElement(tag), { className, textContent })
