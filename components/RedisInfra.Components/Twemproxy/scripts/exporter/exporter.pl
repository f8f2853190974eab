#!/usr/bin/perl
# exporter.pl: answers GET /scrape/IP on METRICS_PORT with the metrics of the nutcracker at IP and PROXY_STATS_PORT,
# and GET /health with ok. It has no access to the password.

use strict;
use warnings;
require '/etc/redisinfra/http.pl';

my $stats_seconds = 3;
my $stats_bytes = 4 * 1024 * 1024;

my @of_pools = (
    ['client_connections', 'gauge', 'Connections of clients.'],
    ['client_eof', 'counter', 'Connections that clients ended.'],
    ['client_err', 'counter', 'Connections of clients that failed.'],
    ['forward_error', 'counter', 'Requests that could not be forwarded.'],
    ['fragments', 'counter', 'Parts of requests whose keys are on several servers.'],
    ['server_ejects', 'counter', 'Servers that were ejected because they failed.'],
);
my @of_servers = (
    ['server_connections', 'gauge', 'Connections to the server.'],
    ['server_eof', 'counter', 'Connections that the server ended.'],
    ['server_err', 'counter', 'Connections to the server that failed.'],
    ['server_timedout', 'counter', 'Connections that ended because the server took too long.'],
    ['requests', 'counter', 'Requests to the server.'],
    ['request_bytes', 'counter', 'Bytes of requests to the server.'],
    ['responses', 'counter', 'Replies of the server.'],
    ['response_bytes', 'counter', 'Bytes of replies of the server.'],
    ['in_queue', 'gauge', 'Requests that wait to be sent.'],
    ['in_queue_bytes', 'gauge', 'Bytes of requests that wait to be sent.'],
    ['out_queue', 'gauge', 'Requests that wait for their reply.'],
    ['out_queue_bytes', 'gauge', 'Bytes of requests that wait for their reply.'],
);

# Returns the metrics of nutcracker as JSON.
sub ask_nutcracker {
    my ($ip) = @_;
    my $socket = connect_to($ENV{PROXY_STATS_PORT}, $ip);
    local $/ = \$stats_bytes;
    return <$socket>;
}

# Returns the pools with their servers, or nothing if the text is incomplete. nutcracker doesn't escape names, so a name
# ends at a quotation mark that is followed by a colon.
sub read_stats {
    my ($text) = @_;
    my @pools;
    my $depth = 1;
    $text =~ /\G\s*\{/gc or return;
    while ($depth > 0) {
        if ($text =~ /\G[\s,]*\}/gc) { $depth--; next }
        $text =~ /\G[\s,]*"(.*?)":\s*/gcs or return;
        my $name = $1;
        if ($text =~ /\G\{/gc) {
            my $new = { name => $name, figures => {}, servers => [] };
            if (++$depth == 2) { push @pools, $new }
            elsif ($depth == 3) { push @{$pools[-1]{servers}}, $new }
            else { return }
        }
        elsif ($text =~ /\G(-?\d+)/gc) {
            if ($depth == 2) { $pools[-1]{figures}{$name} = $1 }
            elsif ($depth == 3) { $pools[-1]{servers}[-1]{figures}{$name} = $1 }
        }
        else { $text =~ /\G"[^"]*"/gc or return }
    }
    return \@pools;
}

sub quoted {
    my ($text) = @_;
    $text =~ s/(["\\])/\\$1/g;
    $text =~ s/\n/\\n/g;
    return "\"$text\"";
}

# Returns one metric for all pools or servers that have it. @series are pairs of labels and values.
sub described {
    my ($figure, @series) = @_;
    my ($name, $type, $help) = @$figure;
    my $metric = 'nutcracker_' . $name . ($type eq 'counter' ? '_total' : '');
    my @lines = map { "$metric\{$_->[0]} $_->[1]{$name}\n" } grep { defined $_->[1]{$name} } @series;
    return @lines ? join('', "# HELP $metric $help\n", "# TYPE $metric $type\n", @lines) : '';
}

sub metrics {
    my ($ip) = @_;
    my $pools = read_stats(within($stats_seconds, sub { ask_nutcracker($ip) }) // '');
    my $text = "# HELP nutcracker_up Whether nutcracker returns its metrics.\n# TYPE nutcracker_up gauge\n"
        . 'nutcracker_up ' . ($pools ? 1 : 0) . "\n";
    my (@pools, @servers);
    for my $pool ($pools ? @$pools : ()) {
        my $label = 'pool=' . quoted($pool->{name});
        push @pools, [$label, $pool->{figures}];
        push @servers, ["$label,server=" . quoted($_->{name}), $_->{figures}] for @{$pool->{servers}};
    }
    $text .= described($_, @pools) for @of_pools;
    $text .= described($_, @servers) for @of_servers;
    return $text;
}

# Process 1 ignores signals without a handler.
$SIG{TERM} = $SIG{INT} = sub { exit 0 };
serve($ENV{METRICS_PORT}, sub {
    return ('200 OK', "ok\n") if $_[0] eq '/health';
    my ($ip) = $_[0] =~ m{\A/scrape/(.+)} or return;
    return ('200 OK', metrics($ip));
});
