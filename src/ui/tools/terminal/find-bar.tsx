import { ChevronDown, ChevronUp, X } from "lucide-react"
import { useState, type KeyboardEvent } from "react"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import type { XtermScreen } from "./xterm-screen.ts"

/** Searches the scrollback, starting from the newest line. */
export function FindBar({ screen, onClose }: { readonly screen: XtermScreen; readonly onClose: () => void }) {
  const t = useText()
  const [query, setQuery] = useState("")
  const [missing, setMissing] = useState(false)
  const search = (text: string, down: boolean, incremental = false): void =>
    setMissing(
      text !== "" && !(down ? screen.search.findNext(text) : screen.search.findPrevious(text, { incremental })),
    )
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter") search(query, event.shiftKey)
    else if (event.key === "Escape") onClose()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <search
      className="floating absolute top-9 right-3 z-10 flex items-center gap-0.5 py-0.5 pr-0.5 pl-2"
      data-testid="terminal-find"
    >
      <input
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the bar is opened in order to type in it
        autoFocus
        type="text"
        value={query}
        aria-label={t("terminal>find")}
        placeholder={t("terminal>find")}
        className="w-40 bg-transparent font-mono text-small outline-none placeholder:text-muted"
        onChange={({ currentTarget: { value } }) => {
          setQuery(value)
          search(value, false, true)
        }}
        onKeyDown={onKeyDown}
      />
      <output className="min-w-16 text-tiny text-failed">{missing && t("terminal>notFound")}</output>
      <IconButton
        icon={ChevronUp}
        label={t("terminal>findOlder")}
        className="!size-6"
        onClick={() => search(query, false)}
      />
      <IconButton
        icon={ChevronDown}
        label={t("terminal>findNewer")}
        className="!size-6"
        onClick={() => search(query, true)}
      />
      <IconButton icon={X} label={t("terminal>closeFind")} className="!size-6" onClick={onClose} />
    </search>
  )
}
