// A task's buttons are many tab stops from where a screen reader user works.
import { announce } from "../../platform/announce.ts"
import { speechText as t } from "../../widgets/speech-text.ts"
import { moveAudibly } from "./panes.ts"

const pollMillis = 1_500

const primaryButton = (): HTMLElement | null => document.querySelector("[data-task-actions] [data-primary]:enabled")

/** The first field of the question that a button submits, if it has no answer yet. */
function unansweredField(button: HTMLElement | null): HTMLInputElement | undefined {
  const form = button instanceof HTMLButtonElement ? button.form : null
  const fields = [...(form?.querySelectorAll("input") ?? [])]
  return fields.some((field) => (field.type === "radio" ? field.checked : field.value !== "")) ? undefined : fields[0]
}

/** An open question, the task's main button, or else its first control. */
const nextControl = (): HTMLElement | null =>
  unansweredField(primaryButton()) ??
  primaryButton() ??
  document.querySelector<HTMLElement>(
    "[data-task-actions] :not([data-feedback] *):is(button, select, input):enabled",
  ) ??
  document.querySelector<HTMLElement>(":is([data-pane=task], [data-start-page]) [data-primary]:enabled")

/** Says where F9 leads, or "" if nowhere. */
export function nextActionText(): string {
  const control = nextControl()
  if (!control) return ""
  return control.matches("button")
    ? t("mode>next", { label: control.ariaLabel ?? control.textContent })
    : t("mode>nextField")
}

export function goToTaskButtons(): void {
  const control = nextControl()
  if (control) moveAudibly(() => control.focus())
  else announce(t("mode>noButton"))
}

/** Names each new main button, after the text that came with it. Returns a function that stops it. */
export function announceNextAction(): () => void {
  let seen: HTMLElement | null = null
  let named: HTMLElement | null = null
  const timer = setInterval(() => {
    const button = primaryButton()
    if (button && button === seen && button !== named) {
      named = button
      if (button !== document.activeElement) announce(nextActionText())
    }
    seen = button
  }, pollMillis)
  return () => clearInterval(timer)
}
