import { ChevronRight } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useText } from "../../widgets/text.ts"
import type { Choice, Message } from "./choose-message.ts"

interface Props {
  readonly choice: Choice
  /** The buttons that follow the message. */
  readonly children?: ReactNode
}

/** One message, with the others and the programs' own words behind "Details". */
export function MessageView({ choice: { shown, others }, children }: Props): ReactNode {
  const t = useText()
  const output = [shown, ...others].find((each) => each.output)?.output
  return (
    <div className="flex flex-wrap items-center gap-x-2 gap-y-1 wrap-anywhere">
      <p className="w-full" data-source={shown.source} data-testid="message">
        <MessageText message={shown} />
      </p>
      {children}
      {(others.length > 0 || output) && (
        <Folded title={t("why>goal>details")}>
          <div className="grid w-full grid-cols-1 justify-items-start gap-1.5 text-body" data-testid="message-details">
            {others.map((message, i) => (
              <p key={i}>
                <MessageText message={message} />
              </p>
            ))}
            <pre translate="no" className="text-small whitespace-pre-wrap text-muted empty:hidden">
              {output}
            </pre>
          </div>
        </Folded>
      )}
    </div>
  )
}

function MessageText({ message: { text, onShown } }: { readonly message: Message }): ReactNode {
  const t = useText()
  useEffect(() => onShown?.(), [onShown])
  return (
    <>
      <TextWithCode text={text} />
      {onShown && <span className="text-muted"> {t("lesson>countsAsHint")}</span>}
    </>
  )
}

export function Folded({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <button
        type="button"
        className="flex min-h-6 items-center gap-1 justify-self-start text-body text-muted hover:underline"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        <ChevronRight size={14} aria-hidden="true" className={isOpen ? "rotate-90" : undefined} />
        {title}
      </button>
      {isOpen && children}
    </>
  )
}
