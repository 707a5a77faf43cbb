import { useEffect, useId, useRef, type KeyboardEvent, type ReactNode } from "react"
import { showShellUnfocused, terminalTabs, useTerminalTabs } from "../../../cluster/engine/terminal-tabs.ts"
import { returnToLesson } from "../../../navigation/return-to-lesson.ts"
import { announce } from "../../../platform/announce.ts"
import { typedAhead } from "../../../platform/typed-ahead.ts"
import { speechText as t } from "../../../widgets/speech-text.ts"
import { lineMax } from "../line-editor.ts"
import type { Session } from "../session.ts"
import { useNativeField } from "../use-native-field.ts"

/** What a terminal sends for the keys that a text field does not handle as a shell would. */
const shellKeys: Readonly<Record<string, string>> = {
  Enter: "\r",
  ArrowUp: "\x1b[A",
  ArrowDown: "\x1b[B",
  Tab: "\t",
  "Ctrl+c": "\x03",
  "Ctrl+d": "\x04",
}

/** The engine answers a request for completions within this time. */
const completionMillis = 400

/** The key as the shell gets it, or undefined if the field or the browser should have it. */
function shellKeyOf({
  key,
  ctrlKey,
  shiftKey,
  altKey,
  metaKey,
  currentTarget,
}: KeyboardEvent<HTMLTextAreaElement>): string | undefined {
  const { value, selectionStart, selectionEnd } = currentTarget
  const isFieldKey =
    (key === "Tab" && value === "") ||
    (key === "c" && selectionStart !== selectionEnd) ||
    (key === "ArrowUp" && value.slice(0, selectionStart).includes("\n")) ||
    (key === "ArrowDown" && value.slice(selectionEnd).includes("\n"))
  return isFieldKey || shiftKey || altKey || metaKey ? undefined : shellKeys[`${ctrlKey ? "Ctrl+" : ""}${key}`]
}

/** The shell's line as a native field. It is a textarea, because a command can have several lines. */
export function CommandLine({ session, label }: { readonly session: Session; readonly label: string }): ReactNode {
  const { ref, value, onChange } = useNativeField<HTMLTextAreaElement>(session)
  const id = useId()
  const followsEscape = useRef(false)
  const focusRequests = useTerminalTabs((state) => state.focusRequests)
  useEffect(() => {
    if (focusRequests === 0) return
    ref.current?.focus()
    session.press(typedAhead.take())
    // Otherwise the field would take the focus again whenever its pane returns.
    showShellUnfocused(terminalTabs.getState().shown)
  }, [focusRequests, ref, session])

  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const leaves = followsEscape.current && event.key === "Tab"
    followsEscape.current = event.key === "Escape"
    if (leaves && returnToLesson()) event.preventDefault()
    const data = leaves || event.nativeEvent.isComposing ? undefined : shellKeyOf(event)
    if (data === undefined) return
    event.preventDefault()
    const { selectionStart } = event.currentTarget
    const line = (): string => session.status.getState().text
    if (selectionStart !== session.status.getState().cursor && event.key === "Tab") session.write(value, selectionStart)
    session.press(data)
    if (event.key === "Tab") setTimeout(() => line() !== value && announce(line()), completionMillis)
    else if (event.key === "Enter" && line().startsWith(`${value}\n`)) announce(t("terminal>continues"))
  }
  return (
    <div className="flex shrink-0 items-baseline gap-2 border-t border-line bg-canvas px-3 py-1">
      <label htmlFor={id} className="max-w-1/2 text-small text-muted">
        {label}
      </label>
      <p id={`${id}-hint`} hidden>
        {t("terminal>hint")}
      </p>
      <textarea
        id={id}
        ref={ref}
        value={value}
        rows={Math.min(4, value.split("\n").length)}
        maxLength={lineMax}
        aria-describedby={`${id}-hint`}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        className="min-w-0 flex-1 resize-none rounded-card border border-line bg-surface px-2 py-0.5 font-mono text-small"
        onChange={onChange}
        onKeyDown={onKeyDown}
        data-command-line
      />
    </div>
  )
}
