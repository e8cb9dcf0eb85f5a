# As students write it: fixed names and ports, a constant quorum, the assignment's delay, and the folder as a mount.
x-follower: &follower
  image: lab4
  environment:
    ROLE: follower

services:
  leader:
    build: .
    image: lab4
    container_name: leader
    ports:
      - "${LEADER_PORT}:5000"
    volumes:
      - .:/app
    environment:
      - ROLE=leader
      - WRITE_QUORUM=1
      - MIN_DELAY_MS=0
      - MAX_DELAY_MS=${MAX_DELAY_MS:-1}
      - FOLLOWERS=follower1:5000,follower2:5000
  follower1: *follower
  follower2: *follower
