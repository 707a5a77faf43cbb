// What the parts of the gradebook's view share.
import type { ReactNode } from "react"
import { addMessages } from "../../../messages/format.ts"
import { gradebook as messages } from "../../../messages/gradebook.ts"

export const text = addMessages("gradebook", messages)

export const control = "h-7 rounded-card border border-line-strong bg-canvas px-1"

interface Props {
  readonly title: string
  readonly count: number
  readonly about?: string
  readonly children: ReactNode
}

/** One list of the report. An empty one is left out. */
export const ReportPart = ({ title, count, about, children }: Props): ReactNode =>
  count > 0 && (
    <div>
      <h3 className="font-semibold">{`${title} (${count})`}</h3>
      {about !== undefined && <p className="text-muted">{about}</p>}
      <ul className="ml-4.5 list-disc wrap-anywhere">{children}</ul>
    </div>
  )
