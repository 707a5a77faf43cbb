import { apiTrack } from "../../teaching/path/api/api-track.ts"
import { unsentTrack } from "../../teaching/path/api/connection.ts"
import type { Path, Track } from "../../teaching/path/contract.ts"
import type { ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { CapturedRequest } from "../observers/packets/captured-request.ts"
import { summaryOf, type SentRequest } from "./learners-requests.ts"
import { relayTrack } from "./relay-track.ts"
import { requestTracks } from "./request-tracks.ts"
import { withClient, withNoteOfChange } from "./since-then.ts"

export function pathOfRequest(request: SentRequest, snapshot: ClusterSnapshot): Path {
  const { at } = summaryOf(request)
  return {
    tracks: tracksOf(request, snapshot).map((track) => ({
      ...track,
      gates: track.gates.map((gate) => withNoteOfChange(gate, at, snapshot)),
    })),
  }
}

function tracksOf(request: SentRequest, snapshot: ClusterSnapshot): readonly Track[] {
  if (request instanceof CapturedRequest) {
    const seen = withClient(snapshot, request.client)
    const relayed = relayTrack(request, seen)
    return relayed ? [relayed] : requestTracks(request, seen)
  }
  return ["entry" in request ? apiTrack(request, snapshot) : unsentTrack(request, snapshot)]
}
