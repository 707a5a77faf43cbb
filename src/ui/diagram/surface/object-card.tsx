import { Box } from "lucide-react"
import { memo, type ReactNode } from "react"
import type { GraphObject, Revision } from "../../../protocol/diagram.ts"
import { useSettings } from "../../state/settings.ts"
import { useText } from "../../text.ts"
import { useFocus } from "../focus.ts"
import type { Appearance } from "./appearance.ts"
import { Card, Detail, Problem, Status, Term } from "./card.tsx"
import { factText, sentences } from "./scene.ts"

/** The frame of an API object: its workload's colour, and how it marks problems, revisions and search misses. */
export function ObjectFrame({
  object,
  colour,
  description,
  className = "",
  children,
}: Appearance & { readonly className?: string; readonly children: ReactNode }) {
  const { key, name, workload, problem, missing, revision, look } = object
  const isDimmed = useSettings(({ search }) => !name.includes(search.trim().toLowerCase()))
  const isOwnerHovered = useFocus(({ hovered }) => hovered === workload && hovered !== key)
  const classes = [
    "diagram-card",
    colour && "diagram-identity",
    problem || missing ? "diagram-problem" : revision?.stage === "new" && "diagram-tint",
    (missing || look === "terminating" || revision?.stage === "retired") && "border-dashed",
    isOwnerHovered && "ring-2 ring-identity",
    isDimmed && "opacity-35",
    className,
  ]
  return (
    <Card
      id={key}
      selects={missing && workload}
      description={description}
      colour={colour}
      className={classes.filter(Boolean).join(" ")}
    >
      {children}
    </Card>
  )
}

/** "Deployment web", with the namespace unless it is the default one. */
export function Title({
  object: { kind, name, namespace },
  kindClassName = "",
  showsNamespace = true,
}: {
  readonly object: GraphObject
  readonly kindClassName?: string
  readonly showsNamespace?: boolean
}) {
  return (
    <span className="min-w-0 overflow-hidden wrap-anywhere text-ellipsis">
      <span className={`text-muted ${kindClassName}`}>
        <Term>{kind}</Term>{" "}
      </span>
      <strong className="inline-block max-w-full overflow-hidden align-bottom font-semibold text-ellipsis">
        <Term>{name}</Term>
      </strong>
      {showsNamespace && namespace !== "default" && namespace !== "" && (
        <span className="text-tiny text-muted"> · {namespace}</span>
      )}
    </span>
  )
}

export function RevisionBadge({ revision }: { readonly revision: Revision | undefined }) {
  const t = useText()
  if (!revision) return null
  const style =
    revision.stage === "new" ? "bg-identity font-semibold forced-color-adjust-none text-canvas" : "bg-hover text-muted"
  return (
    <span className={`shrink-0 rounded px-1 text-tiny whitespace-nowrap ${style}`}>
      {t(`views>revision>${revision.stage}`, { number: revision.number })}
    </span>
  )
}

interface ObjectCardProps extends Appearance {
  /** One of many: as space runs out it shrinks to its name and count. */
  readonly brief?: boolean
  /** A brief card keeps its kind where no heading names it. */
  readonly keepsKind?: boolean
  /** False where a heading names the namespace. */
  readonly showsNamespace?: boolean
  /** Live figures, such as the request rate. */
  readonly note?: string | undefined
  readonly className?: string
}

/** The card of any object but a Pod. */
export const ObjectCard = memo(function ObjectCard({
  brief = false,
  keepsKind = false,
  showsNamespace = true,
  note,
  className = "",
  ...appearance
}: ObjectCardProps) {
  const t = useText()
  const { object } = appearance
  const shrinks = brief && !object.problem && !object.missing
  return (
    <ObjectFrame
      {...appearance}
      description={sentences(appearance.description, note)}
      className={`flex flex-col justify-center ${className}`}
    >
      <div
        className={`flex flex-wrap items-center justify-between gap-x-3 ${shrinks ? "tight:flex-nowrap tight:gap-x-1 tight:whitespace-nowrap" : ""}`}
      >
        <Title
          object={object}
          showsNamespace={showsNamespace}
          kindClassName={shrinks && !keepsKind ? "snug:hidden" : ""}
        />
        <Status look={object.look} className={shrinks ? "w-full tight:w-auto tight:shrink-0" : ""}>
          {shrinks && !keepsKind && <span className="hidden shrink-0 snug:inline tight:hidden">{object.kind} ·</span>}
          <span className={shrinks ? "truncate tight:hidden" : "wrap-anywhere"}>
            <Term>{factText(t, object.status)}</Term>
          </span>
          {shrinks && object.count && <span className="hidden tight:inline">{object.count}</span>}
        </Status>
      </div>
      <div className={`flex flex-wrap items-center gap-x-1.5 ${shrinks ? "snug:hidden" : ""}`}>
        <RevisionBadge revision={object.revision} />
        <Detail>{factText(t, object.detail)}</Detail>
      </div>
      <Detail className="font-medium text-text packed:hidden">{note}</Detail>
      <Problem>{factText(t, object.problem)}</Problem>
    </ObjectFrame>
  )
})

/** Splits "web-5d7f8c9b4f-x2k4q" into the workload's name, the part that may be cut, and the suffix. */
function nameParts({ name, workload }: GraphObject): readonly [string, string, string] {
  const owner = workload.slice(workload.lastIndexOf("/") + 1)
  if (!name.startsWith(`${owner}-`)) return [name, "", ""]
  const suffixAt = name.lastIndexOf("-")
  return [owner, name.slice(owner.length, suffixAt), name.slice(suffixAt)]
}

/** A Pod: its workload's name first, then as space allows the rest of its name, its status and its revision. */
export const PodCard = memo(function PodCard({
  showsNode = false,
  ...appearance
}: Appearance & { readonly showsNode?: boolean }) {
  const t = useText()
  const { object } = appearance
  const [owner, hash, suffix] = nameParts(object)
  const restarts = object.pod?.restarts ?? 0
  // The suffix tells Pods apart, so the word "Pod" gives way first.
  const isCrowded = hash !== "" && Boolean(object.revision ?? object.problem)
  const optional = object.look === "ready" && restarts === 0 ? "packed:hidden dense:@max-[170px]/node:hidden" : ""
  return (
    <ObjectFrame {...appearance} className="flex items-center gap-2 snug:gap-1.5 dense:gap-1 packed:grow">
      <Box
        strokeWidth={1.6}
        strokeDasharray={object.pod?.standIn ? "2 3" : undefined}
        aria-hidden="true"
        className="size-6 shrink-0 text-identity snug:size-4 dense:size-3"
      />
      <div className="min-w-0 flex-1" data-look={object.look}>
        <div className="flex flex-wrap items-center gap-x-1.5">
          <span
            className={`flex w-full min-w-0 grow whitespace-nowrap text-muted ${showsNode && hash !== "" ? "snug:@min-[260px]/node:w-auto" : "snug:w-auto"}`}
          >
            <span
              className={`mr-1 packed:hidden dense:@max-[170px]/node:hidden ${isCrowded ? "snug:@max-[340px]/node:hidden" : ""}`}
            >
              {object.kind}
            </span>
            <strong className="truncate font-semibold text-text">{owner}</strong>
            {hash === "" ? (
              suffix
            ) : (
              // Where not even the suffix fits, it wraps to a second line, which is clipped.
              <span className="flex h-lh w-0 grow flex-wrap overflow-hidden before:h-lh before:w-[0.1px]">
                <span className="flex shrink-0 grow">
                  <span className="w-[1.4em] max-w-max grow truncate">{hash}</span>
                  {suffix}
                </span>
              </span>
            )}
          </span>
          <Status look={object.look} className="grow snug:grow-0">
            <span className={`wrap-anywhere ${optional}`}>
              <Term>{factText(t, object.status)}</Term>
              {restarts > 0 && ` · ${t("pod>restarts", { count: restarts })}`}
            </span>
            {showsNode && object.pod?.node && (
              <span className="shrink-0 pl-1 font-normal text-muted">{object.pod.node}</span>
            )}
          </Status>
          <RevisionBadge revision={object.revision} />
        </div>
        <Detail className={optional}>{factText(t, object.detail)}</Detail>
        <Problem>{factText(t, object.problem)}</Problem>
      </div>
    </ObjectFrame>
  )
})
