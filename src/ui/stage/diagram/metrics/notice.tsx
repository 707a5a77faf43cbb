import type { ReactNode } from "react"

/** Says why there is nothing to show, above what the user can do about it. */
export const Notice = ({ text, children }: { readonly text: string; readonly children?: ReactNode }): ReactNode => (
  <div className="flex size-full flex-col items-center justify-center gap-3 p-4 text-center text-muted">
    <p className="max-w-[56ch]">{text}</p>
    {children}
  </div>
)
