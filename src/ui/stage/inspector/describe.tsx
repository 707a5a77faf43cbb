import { RefreshCw } from "lucide-react"
import { useEffect, useState } from "react"
import { peek } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"

/** The interval between refreshes while the Describe tab is shown. Each refresh reads the whole output. */
const againMillis = 2_000

/** The current output of kubectl describe for an object. It is read without affecting the simulation or its history. */
export function Describe({ line, name }: { readonly line: string; readonly name: string }) {
  const t = useText()
  const [text, setText] = useState<string>()
  const playing = useWorld((state) => state.playing)
  useEffect(() => {
    let open = true
    const read = (): void => void peek(line).then((peeked) => (open && peeked ? setText(peeked.text) : undefined))
    read()
    const timer = setInterval(read, againMillis)
    return () => {
      open = false
      clearInterval(timer)
    }
  }, [line, playing])
  return (
    <div className="flex h-full flex-col">
      <p
        translate="no"
        className="flex shrink-0 items-center gap-2 px-4 py-1.5 font-mono text-tiny text-muted compact:px-3"
      >
        <span className="min-w-0 flex-1 truncate">$ {line}</span>
        {text === undefined && <RefreshCw size={12} aria-label={t("inspector>reading")} className="animate-spin" />}
      </p>
      <pre
        translate="no"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={t("inspector>describeOf", { name })}
        data-testid="describe"
        className="min-h-0 flex-1 overflow-auto px-4 pb-4 text-small leading-[17px] whitespace-pre outline-offset-[-2px] compact:px-3"
      >
        {text}
      </pre>
    </div>
  )
}
