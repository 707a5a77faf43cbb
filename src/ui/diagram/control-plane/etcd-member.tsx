import type { RaftMemberView } from "../../../protocol/diagram.ts"
import type { HostView, ProcessView } from "../../../protocol/protocol.ts"
import { useText } from "../../text.ts"
import { ComponentCard } from "../cluster/machine-parts.tsx"
import { Detail } from "../surface/card.tsx"
import { sentences } from "../surface/scene.ts"

const entriesShown = 6

interface Props {
  readonly host: HostView
  readonly process: ProcessView
  readonly members: readonly RaftMemberView[]
  readonly quorum: number
}

/** An etcd member with its Raft role, term, vote and the end of its log. */
export function EtcdMember({ host, process, members, quorum }: Props) {
  const t = useText()
  const member = members.find((each) => each.host === host.name)
  if (!member) return <ComponentCard host={host} process={process} note="" className="mt-3 grow" />
  const { role, term, votes, votedFor, lastIndex, commitIndex } = member
  const isCampaigning = role === "candidate" || role === "preCandidate"
  const vote = isCampaigning
    ? t("views>raft>votes", { votes, quorum })
    : votedFor
      ? t("views>raft>votedFor", { name: votedFor })
      : t("views>raft>noVote")
  const log = t("views>raft>log", { lastIndex, commitIndex })
  // All members show the same range of the log, so that one that lags has gaps.
  const end = Math.max(
    entriesShown,
    ...members.filter(({ cluster }) => cluster === member.cluster).map((each) => each.lastIndex),
  )
  const entries = Array.from({ length: entriesShown }, (_, i) => end - entriesShown + 1 + i)
  const styleOf = (index: number): string =>
    index > lastIndex
      ? "border-dashed border-line"
      : index > commitIndex
        ? "border-dashed border-accent"
        : "border-accent/40 bg-accent/15"
  return (
    <ComponentCard
      host={host}
      process={process}
      note={t("views>raft>role", { role: t(`views>raft>${role}`), term })}
      details={sentences(vote, log)}
      className={`mt-3 grow ${process.leads ? "border-accent ring-1 ring-accent" : ""}`}
    >
      {members.some(({ cluster }) => cluster !== member.cluster) && (
        <Detail>{t("views>raft>cluster", { cluster: member.cluster })}</Detail>
      )}
      <Detail>{vote}</Detail>
      <div aria-hidden="true" className="my-1 flex gap-0.5">
        {entries.map((index, i) => (
          <span
            key={i}
            className={`h-4 min-w-0 flex-1 truncate rounded-sm border text-center text-tiny ${styleOf(index)}`}
          >
            {index <= lastIndex && index}
          </span>
        ))}
      </div>
      <Detail>{log}</Detail>
    </ComponentCard>
  )
}
