// The form controls of the lecture's dialogs.
import type { ReactNode } from "react"

export const inputStyle =
  "w-full min-w-0 rounded-card border border-line-strong bg-canvas px-2 py-1 disabled:opacity-40"

export function Field({ label, children }: { readonly label: string; readonly children: ReactNode }): ReactNode {
  return (
    <label className="grid min-w-0 gap-0.5">
      <span className="text-small text-muted">{label}</span>
      {children}
    </label>
  )
}

interface SelectProps<T> {
  readonly label: string
  readonly value: T
  readonly options: readonly (readonly [value: T, name: string])[]
  readonly change: (value: T) => void
}

export function SelectField<T>({ label, value, options, change }: SelectProps<T>): ReactNode {
  return (
    <Field label={label}>
      <select
        className={inputStyle}
        value={options.findIndex(([each]) => each === value)}
        onChange={({ currentTarget }) => {
          const option = options[currentTarget.selectedIndex]
          if (option) change(option[0])
        }}
      >
        {options.map(([, name], i) => (
          <option key={i} value={i}>
            {name}
          </option>
        ))}
      </select>
    </Field>
  )
}

interface TextProps {
  readonly label: string
  readonly value: string
  readonly max: number
  readonly disabled?: boolean
  readonly change: (value: string) => void
}

export function TextField({ label, value, max, disabled, change }: TextProps): ReactNode {
  return (
    <Field label={label}>
      <input
        className={inputStyle}
        value={value}
        maxLength={max}
        disabled={disabled}
        onChange={({ currentTarget }) => change(currentTarget.value)}
      />
    </Field>
  )
}
