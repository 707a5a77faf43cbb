import { useText } from "../../widgets/text.ts"
import type { Session } from "./session.ts"
import { useNativeField } from "./use-native-field.ts"
import { Button } from "../../widgets/button.tsx"

/** Keys that an on-screen keyboard lacks. */
const rowOfKeys = [
  ["Tab", "\t"],
  ["↑", "\x1b[A"],
  ["↓", "\x1b[B"],
  ["Ctrl-C", "\x03"],
  ["Ctrl-R", "\x12"],
  ["|", "|"],
  ["-", "-"],
  ["/", "/"],
] as const

/**
 * A native text input for touch devices, so that on-screen keyboards work as they do elsewhere. It sits below the
 * terminal screen, which mirrors its text.
 */
export function PlainLine({ session, label }: { readonly session: Session; readonly label: string }) {
  const t = useText()
  const { ref: field, value, onChange } = useNativeField<HTMLInputElement>(session)
  const press = (data: string): void => {
    session.press(data)
    field.current?.focus()
  }
  return (
    <form
      className="group/line shrink-0 border-t border-line bg-canvas"
      onSubmit={(event) => {
        event.preventDefault()
        press("\r")
      }}
    >
      <fieldset
        className="flex min-w-0 gap-1 overflow-x-auto px-2 pt-1.5 [@media(max-height:559px)]:not-group-focus-within/line:hidden"
        aria-label={t("terminal>keys")}
      >
        {rowOfKeys.map(([name, data]) => (
          <button
            translate="no"
            key={name}
            type="button"
            className="min-h-8 min-w-9 shrink-0 rounded border border-line px-2 font-mono text-small hover:bg-hover"
            // Keeps the focus, and with it the on-screen keyboard, in the input.
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => press(data)}
            data-testid={`key-${name}`}
          >
            {name}
          </button>
        ))}
      </fieldset>
      <div className="flex gap-1.5 px-2 py-1.5">
        {/* The font is 16 px, because phones zoom into an input with smaller text. */}
        <input
          ref={field}
          value={value}
          aria-label={label}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="go"
          className="min-w-0 flex-1 rounded-card border border-line bg-surface px-2 py-1 font-mono text-[16px]"
          onChange={onChange}
          data-testid="plain-line"
        />
        <Button type="submit" variant="primary" className="shrink-0">
          {t("terminal>enter")}
        </Button>
      </div>
    </form>
  )
}
