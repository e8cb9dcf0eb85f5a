# As students write it: the quorum is a constant, and only the leader's port is published.
x-follower: &follower
  image: ${IMAGE}
  environment:
    ROLE: follower

services:
  leader:
    image: ${IMAGE}
    ports:
      - "127.0.0.1:${LEADER_PORT}:5000"
    environment:
      - ROLE=leader
      - WRITE_QUORUM=1
      - MIN_DELAY_MS=0
      - MAX_DELAY_MS=100
      - FOLLOWERS=follower1:5000,follower2:5000,follower3:5000
  follower1: *follower
  follower2: *follower
  follower3: *follower
