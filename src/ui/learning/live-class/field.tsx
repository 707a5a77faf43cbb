import { useId, type ComponentProps, type ReactNode } from "react"

interface Props extends Omit<ComponentProps<"input">, "onChange"> {
  readonly label: string
  readonly hint?: string | undefined
  readonly onChange: (value: string) => void
}

/** A required text field of a form that is submitted. */
export function Field({ label, hint, onChange, ...rest }: Props): ReactNode {
  const id = useId()
  return (
    <div className="grid gap-1">
      <label htmlFor={id} className="font-medium">
        {label}
      </label>
      <input
        id={id}
        required
        pattern=".*\S.*"
        autoComplete="off"
        spellCheck={false}
        aria-describedby={hint && `${id}-hint`}
        className="h-8 min-w-0 rounded-lg border border-line-strong bg-canvas px-2"
        onChange={({ currentTarget }) => onChange(currentTarget.value)}
        {...rest}
      />
      {hint && (
        <p id={`${id}-hint`} className="text-small text-muted">
          {hint}
        </p>
      )}
    </div>
  )
}
