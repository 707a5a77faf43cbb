// The pieces that the builder's tabs share.
import { Plus, Trash2, type LucideIcon } from "lucide-react"
import type { ComponentProps, ReactNode } from "react"
import { TextField } from "../../widgets/form-fields.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"
import { t } from "./builder-text.ts"
import { slugOf } from "./spec.ts"
import { Button } from "../../widgets/button.tsx"

interface SectionProps {
  readonly title: string
  readonly about?: string | undefined
  readonly controls?: ReactNode
  readonly children?: ReactNode
}

export function Section({ title, about, controls, children }: SectionProps): ReactNode {
  return (
    <section className="grid grid-cols-1 gap-2">
      <div className="flex min-h-7 items-center gap-3">
        <div className="flex min-w-0 flex-1 flex-wrap items-baseline gap-x-3">
          <h2 className="text-[14px] font-semibold">{title}</h2>
          {about && <p className="text-small text-muted">{about}</p>}
        </div>
        {controls}
      </div>
      {children}
    </section>
  )
}

export const Cards = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <div className="grid grid-cols-[repeat(auto-fill,minmax(208px,1fr))] gap-1.5">{children}</div>
)

export interface CardProps extends ComponentProps<"button"> {
  readonly icon?: LucideIcon
  readonly name: string
  readonly about: string
}

export const cardStyle =
  "flex items-start gap-2 rounded-card border border-line px-2.5 py-1.5 text-left enabled:hover:border-accent enabled:hover:bg-hover disabled:opacity-55"

export const CardText = ({ icon: Icon, name, about }: Pick<CardProps, "icon" | "name" | "about">): ReactNode => (
  <>
    {Icon && <Icon size={16} strokeWidth={1.75} aria-hidden="true" className="mt-px shrink-0 text-accent" />}
    <span className="min-w-0">
      <span className="block font-medium">{name}</span>
      <span className="block text-tiny text-muted">{about}</span>
    </span>
  </>
)

export function Card({ icon, name, about, ...rest }: CardProps): ReactNode {
  return (
    <button type="button" className={cardStyle} {...rest}>
      <CardText {...(icon && { icon })} name={name} about={about} />
    </button>
  )
}

export const AddButton = ({ children, ...rest }: ComponentProps<"button">): ReactNode => (
  <Button icon={Plus} className="shrink-0 text-accent!" {...rest}>
    {children}
  </Button>
)

/** Keeps the focus in the form when the control that has it is about to disappear. */
export const focusForm = (): void => document.getElementById("builder-form")?.focus({ preventScroll: true })

export function RemoveButton({
  name,
  onRemove,
  className = "",
}: {
  readonly name: string
  readonly onRemove: () => void
  readonly className?: string
}): ReactNode {
  const remove = (): void => {
    focusForm()
    onRemove()
  }
  return (
    <IconButton icon={Trash2} label={t("removeNamed", { name })} className={`size-7! ${className}`} onClick={remove} />
  )
}

interface NameProps {
  readonly label: string
  readonly value: string
  /** The names of the others in its list. */
  readonly taken: readonly string[]
  readonly onChange: (name: string) => void
  readonly className?: string
}

/** Turns whatever is typed into a valid name. */
export function NameField({ taken, ...rest }: NameProps): ReactNode {
  const parse = (typed: string): string | undefined =>
    slugOf(typed) === "" || taken.includes(slugOf(typed)) ? undefined : slugOf(typed)
  return <TextField {...rest} parse={parse} expected={t("faults>nameExpected")} />
}
